package org.bandeng.ticket.chat;

import java.util.List;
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
                GeneralCommand.TapRating.class, (tap, context) -> Mono.justOrEmpty(TicketNumber.parse(tap.ticket()))
                        .flatMap(ticket -> surveys.findUnanswered(context.sender(), ticket, tap.version()))
                        .flatMap(survey -> actions.execute(new DialogAction.FindTicket(tap.ticket()), context))
                        .flatMap(ticket -> dialogs.runTurn(
                                context,
                                FollowUpHandlers.survey(
                                        ticket, tap.score(), "", Input.Words.of(String.valueOf(tap.score())))))));
    }
}
