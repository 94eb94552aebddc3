package org.bandeng.ticket.chat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.handler.CommandHandler;
import org.bandeng.conversation.handler.CommandHandlers;
import org.bandeng.conversation.handler.FollowUpHandlers;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.survey.SurveyService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes the rating from a survey's button, however old the survey is. */
@Component
@RequiredArgsConstructor
class SurveyTapHandlers implements CommandHandlers {

    private final SurveyService surveys;
    private final DialogActionExecutor actions;
    private final DialogRunner dialogs;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(CommandHandler.of(
                GeneralCommand.TapRating.class,
                (tap, context) -> Mono.justOrEmpty(TicketNumber.parse(tap.ticket()))
                        .flatMap(ticket -> surveys.findRatable(context.sender(), ticket, tap.version()))
                        .flatMap(survey -> actions.execute(new DialogAction.FindTicket(tap.ticket()), context))
                        .map(ticket -> withNumber(ticket, tap.ticket()))
                        .flatMap(ticket -> dialogs.runTurn(
                                context,
                                FollowUpHandlers.survey(
                                        ticket, tap.score(), "", Input.Words.of(String.valueOf(tap.score())))))));
    }

    /** A merged ticket is found as the one that replaced it, but the rating and its remark are about its own repair. */
    private static Input.Outcome withNumber(Input.Outcome ticket, String number) {
        Map<String, String> values = new HashMap<>(ticket.values());
        values.put("ticket.number", number);
        return new Input.Outcome(values, List.of());
    }
}
