package org.bandeng.conversation.handler;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.EstateQuestions;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.OpenReport;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Raises an alarm, and keeps the resident's later words with its ticket. */
@Component
@RequiredArgsConstructor
public class EmergencyHandlers implements CommandHandlers {

    /** The open report and those queued behind it. */
    private static final int MOST_REPORTS = 4;

    private final DialogRunner dialogs;
    private final DialogActionExecutor actions;
    private final Clock clock;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.of(EmergencyCommand.RaiseAlarm.class, this::raise),
                CommandHandler.of(EmergencyCommand.UpdateEmergency.class, this::update),
                CommandHandler.of(EmergencyCommand.NoDanger.class, this::lower),
                CommandHandler.of(
                        EmergencyCommand.AllClear.class,
                        (command, context) -> callOff(command.ticket(), command.words(), context)));
    }

    private Mono<TurnResult> raise(EmergencyCommand.RaiseAlarm command, MessageContext context) {
        Map<String, String> known =
                Map.of("alarm", command.kind(), "need", command.need(), "called", String.valueOf(command.called()));
        Mono<TurnResult> turn = Mono.just(context)
                .expand(before -> withoutWaitingReport(command, before))
                .take(1 + MOST_REPORTS)
                .last()
                .flatMap(rest -> dialogs.withActions(raising(command.ticket()))
                        .runTurn(rest, new Input.Event("emergency", command.words(), known, List.of())));
        return command.ticket().isEmpty() ? turn : namingNewPlace(turn, command.ticket(), context);
    }

    /**
     * Registers another report that waits only for its place, because nobody comes back to it after an emergency. Its receipt is left
     * out, so that the reply is about the danger alone. Returns empty if none waits.
     */
    private Mono<MessageContext> withoutWaitingReport(EmergencyCommand.RaiseAlarm alarm, MessageContext context) {
        Scripts scripts = context.scripts();
        boolean waits = OpenReport.waitsForPlaceIfNeeded(scripts, context.dialogState())
                && OpenReport.unregistered(scripts, context.dialogState())
                        .filter(report ->
                                !alarm.words().text().contains(report.opening().text()))
                        .isPresent();
        return waits
                ? dialogs.runTurn(context, QuestionLimit.safeAnswer("")).map(done -> context.with(done.after()))
                : Mono.empty();
    }

    /** The script names no place, because it expects a new ticket. */
    private Mono<TurnResult> namingNewPlace(Mono<TurnResult> turn, String number, MessageContext context) {
        Mono<String> place = Mono.defer(() -> actions.execute(new DialogAction.FindTicket(number), context))
                .map(found -> found.values().getOrDefault("ticket.place", ""));
        return place.flatMap(before -> turn.flatMap(result -> place.filter(now -> !now.equals(before))
                .map(now -> context.render("emergency-place", Map.of("ticket.place", now)))
                .map(text -> result.with(ReplyPart.Kind.RECEIPT.of(text)))
                .defaultIfEmpty(result)));
    }

    /** Raises the ticket where the script would open one, so that an office's own script does the same. If that fails, it opens one. */
    private DialogActionExecutor raising(String number) {
        return (action, context) -> {
            if (number.isEmpty() || !(action instanceof DialogAction.OpenTicket open) || !open.urgent()) {
                return actions.execute(action, context);
            }
            return actions.execute(new DialogAction.RaiseAlarm(number, open.summary()), context)
                    .map(outcome -> outcome.isTrue("changed"))
                    .flatMap(raised -> raised ? atFinerPlace(number, open, context) : actions.execute(open, context));
        };
    }

    private Mono<Input.Outcome> atFinerPlace(String number, DialogAction.OpenTicket open, MessageContext context) {
        // Only the outcome of FindTicket says whether anybody can be reached.
        Mono<Input.Outcome> find = Mono.defer(() -> actions.execute(new DialogAction.FindTicket(number), context));
        return find.flatMap(found ->
                found.values().getOrDefault("ticket.place", "").startsWith(open.placeText())
                        ? Mono.just(found)
                        : actions.execute(
                                        new DialogAction.LocateTicket(number, open.place(), open.placeText()), context)
                                .then(find));
    }

    private Mono<TurnResult> withoutEstate(EmergencyCommand.UpdateEmergency command, MessageContext context) {
        String number = command.ticket().number();
        String place = command.words().place().one().name();
        return actions.execute(new DialogAction.LocateTicket(number, "", place), context)
                .then(Mono.defer(() -> actions.execute(
                        new DialogAction.AddToTicket(number, command.words().text()), context)))
                .thenReturn(TurnResult.silent(context.before())
                        .withParts(new EstateQuestions(context).ofUnplacedAlarm(place)));
    }

    private Mono<TurnResult> update(EmergencyCommand.UpdateEmergency command, MessageContext context) {
        if (command.wants().equals(EmergencyCommand.UpdateEmergency.ELSEWHERE)) {
            return withoutEstate(command, context);
        }
        return find(command.ticket(), context).flatMap(known -> {
            known.put("alarm", command.kind());
            known.put("wants", command.wants());
            known.put("need", command.need());
            known.put("called", String.valueOf(command.called()));
            return dialogs.runTurn(
                    context.with(stateOf(command.ticket(), context).withCalledOffAt(null)),
                    new Input.Event("emergency-reply", command.words(), known, List.of()));
        });
    }

    private StoredConversation stateOf(KnownTicket alarm, MessageContext context) {
        return context.before().about(alarm, clock.instant());
    }

    /** The ticket stays open as a matter for today, so somebody looks at it soon even if the bot has misunderstood. */
    private Mono<TurnResult> lower(EmergencyCommand.NoDanger command, MessageContext context) {
        Script script = context.scripts().named(command.script()).orElse(null);
        String number = command.ticket().number();
        return actions.execute(
                        new DialogAction.LowerAlarm(number, command.words().text()), context)
                .flatMap(lowered -> {
                    if (!lowered.isTrue("changed")) {
                        return callOff(command.ticket(), command.words(), context);
                    }
                    Mono<Input.Outcome> sorted = script == null
                            ? Mono.just(lowered)
                            : actions.execute(
                                    new DialogAction.Recategorize(number, script.name(), script.title(), ""), context);

                    StoredConversation over = stateOf(command.ticket(), context).withCalledOffAt(clock.instant());
                    // Another report that waits for its answer goes on.
                    StoredConversation calm = context.isAskedBy("emergency") ? over.withoutTop() : over;
                    return sorted.flatMap(ticket -> {
                        Map<String, String> values = FollowUpHandlers.ticketVariables(ticket);
                        values.put("due", values.getOrDefault("ticket.due", ""));
                        String notice =
                                values.getOrDefault("ticket.place", "").isEmpty() ? "no-danger-where" : "no-danger";
                        return dialogs.say(context.with(calm), context.render(notice, values));
                    });
                });
    }

    private Mono<TurnResult> callOff(KnownTicket ticket, Input.Words words, MessageContext context) {
        return find(ticket, context).flatMap(known -> {
            known.put("asking", String.valueOf(context.isAskedBy("emergency")));
            return dialogs.runTurn(
                    context.with(stateOf(ticket, context).withCalledOffAt(clock.instant())),
                    new Input.Event("called-off", words, known, List.of()));
        });
    }

    private Mono<Map<String, String>> find(KnownTicket ticket, MessageContext context) {
        return actions.execute(new DialogAction.FindTicket(ticket.number()), context)
                .map(FollowUpHandlers::ticketVariables);
    }
}
