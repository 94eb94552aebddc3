package org.bandeng.conversation.handler;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.clause.ReportPlace;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.Repair;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Carries out the commands that complete a ticket or begin its repair. They use no script, so they work with any office's. */
@Component
@RequiredArgsConstructor
public class CorrectionHandlers implements CommandHandlers {

    private final DialogRunner dialogs;
    private final DialogActionExecutor actions;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.of(CorrectionCommand.NoteParking.class, this::noteParking),
                CommandHandler.of(CorrectionCommand.ReplaceCategory.class, this::replaceCategory),
                CommandHandler.of(CorrectionCommand.AskRepair.class, this::ask),
                CommandHandler.of(CorrectionCommand.UnknownPlace.class, this::passOn));
    }

    private Mono<TurnResult> noteParking(CorrectionCommand.NoteParking command, MessageContext context) {
        NotificationTexts texts = context.release().notices();
        String number = command.ticket().number();
        String list = command.details().describe((name, value) -> texts.render(name, Map.of("text", value)));
        DialogAction action = new DialogAction.NoteParking(
                number,
                command.details().plate(),
                command.details().bay(),
                command.details().charger(),
                command.adds(),
                command.note().isEmpty() ? list : command.note());
        return actions.execute(action, context)
                .filter(outcome -> outcome.isTrue("changed"))
                .flatMap(outcome -> dialogs.say(
                        context.withoutSideQuestion(),
                        texts.part(
                                ReplyPart.Kind.RECEIPT,
                                "parking-noted",
                                Map.of("list", list, "ticket.number", number))));
    }

    private Mono<TurnResult> replaceCategory(CorrectionCommand.ReplaceCategory command, MessageContext context) {
        return actions.execute(
                        new DialogAction.ReplaceCategory(command.ticket().number(), command.script(), command.title()),
                        context)
                .filter(outcome -> outcome.isTrue("changed"))
                .flatMap(outcome -> locate(command, context).defaultIfEmpty(outcome))
                .flatMap(outcome -> dialogs.say(
                        context,
                        context.part(
                                ReplyPart.Kind.RECEIPT,
                                "category-replaced",
                                Map.of(
                                        "title",
                                        command.title(),
                                        "due",
                                        outcome.values().getOrDefault("ticket.due", "")))));
    }

    /** An enquiry has no place, and the report that it has become would reach no repairer without one. */
    private Mono<Input.Outcome> locate(CorrectionCommand.ReplaceCategory command, MessageContext context) {
        KnownTicket ticket = command.ticket();
        return Mono.just(new ReportPlace(context.reader(), command.script(), ticket.words()))
                .filter(any -> ticket.place().isEmpty())
                .map(rule -> rule.ofTicket(Answer.NOTHING))
                .filter(place -> !place.text().isEmpty())
                .flatMap(place -> actions.execute(
                        new DialogAction.LocateTicket(ticket.number(), place.value(), place.text()), context));
    }

    private Mono<TurnResult> ask(CorrectionCommand.AskRepair command, MessageContext context) {
        NotificationTexts texts = context.release().notices();
        List<KnownTicket> tickets = command.tickets();
        String list = IntStream.range(0, tickets.size())
                .mapToObj(i -> (i + 1) + ". " + tickets.get(i).choice(texts).name())
                .collect(Collectors.joining("\n"));
        KnownTicket first = tickets.get(0);
        boolean unplaced = command.repair() == Repair.PLACE
                && (KnownPlace.of(context.reader(), first).isVague() || first.isEnquiry(context.scripts()));
        ReplyPart question = texts.part(
                ReplyPart.Kind.QUESTION,
                tickets.size() > 1
                        ? "repair-which"
                        : unplaced
                                ? "repair-place-missing"
                                : "repair-" + command.repair().code() + "-ask",
                Map.of("list", list, "ticket.number", first.number(), "ticket.title", first.title()));
        return Mono.just(TurnResult.of(
                question,
                context.withoutSideQuestion()
                        .before()
                        .withConfirmation(command.question().withMessageId(context.messageId()))));
    }

    private Mono<TurnResult> passOn(CorrectionCommand.UnknownPlace command, MessageContext context) {
        String number = command.ticket().number();
        return actions.execute(new DialogAction.AddToTicket(number, command.note()), context)
                .then(Mono.defer(() -> dialogs.say(
                        context,
                        context.part(
                                ReplyPart.Kind.RECEIPT, "repair-place-unknown", Map.of("ticket.number", number)))));
    }
}
