package org.bandeng.conversation.handler;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.DialogRunner;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.reply.HelplineReplies;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Raises an alarm, and keeps the resident's later words with its ticket. */
@Component
@RequiredArgsConstructor
public class EmergencyHandlers implements CommandHandlers {

    private final DialogRunner dialogs;
    private final DialogActionExecutor actions;
    private final Clock clock;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.of(EmergencyCommand.RaiseAlarm.class, this::raise),
                CommandHandler.of(EmergencyCommand.UpdateEmergency.class, this::update),
                CommandHandler.of(EmergencyCommand.Support.class, this::support),
                CommandHandler.of(EmergencyCommand.NoDanger.class, this::lower),
                CommandHandler.of(
                        EmergencyCommand.AllClear.class,
                        (command, context) -> callOff(command.ticket(), command.words(), context)));
    }

    private Mono<TurnResult> raise(EmergencyCommand.RaiseAlarm command, MessageContext context) {
        boolean called = command.called();
        Map<String, String> known = new HashMap<>(
                Map.of("alarm", context.release().supportedAlarm(command.kind()), "need", command.need()));
        if (called) {
            known.put("called", "true");
        }
        Mono<TurnResult> turn = Mono.defer(() -> dialogs.withActions(raising(command.ticket()))
                .runTurn(context, new Input.Event("emergency", command.words(), known, List.of()))
                .map(result -> remembering(result, called)));
        return command.ticket().isEmpty() ? turn : namingNewPlace(turn, command.ticket(), context);
    }

    /** The script names no place, because it expects a new ticket. */
    private Mono<TurnResult> namingNewPlace(Mono<TurnResult> turn, String number, MessageContext context) {
        Mono<String> place = Mono.defer(() -> actions.execute(new DialogAction.FindTicket(number), context))
                .map(found -> found.values().getOrDefault("ticket.place", ""));
        return place.flatMap(before -> turn.flatMap(result -> place.filter(now -> !now.equals(before))
                .map(now -> context.release().notices().render("emergency-place", Map.of("ticket.place", now)))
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
                    .map(outcome -> Boolean.parseBoolean(outcome.values().get("changed")))
                    .flatMap(raised -> raised ? atFinerPlace(number, open, context) : actions.execute(open, context));
        };
    }

    private Mono<Input.Outcome> atFinerPlace(String number, DialogAction.OpenTicket open, MessageContext context) {
        // Only the outcome of FindTicket says whether anybody can be reached.
        Mono<Input.Outcome> find = Mono.defer(() -> actions.execute(new DialogAction.FindTicket(number), context));
        return find.flatMap(
                found -> found.values().getOrDefault("ticket.place", "").startsWith(open.placeText())
                        ? Mono.just(found)
                        : actions.execute(
                                        new DialogAction.LocateTicket(number, open.place(), open.placeText()), context)
                                .then(find));
    }

    private Mono<TurnResult> update(EmergencyCommand.UpdateEmergency command, MessageContext context) {
        StoredConversation.Emergency stored =
                Objects.requireNonNull(context.before().emergency());
        // A danger that has returned needs its advice again.
        StoredConversation.Emergency open =
                command.returned() ? stored.withCalledOffAt(null).withSaid(List.of()) : stored;
        boolean called = command.called() || open.called();
        // Whoever asks us to call must hear each time that we cannot.
        List<Integer> said = command.need().equals("cannot-call") ? List.of() : open.said();
        return find(command.ticket(), context)
                .flatMap(known -> {
                    known.put("alarm", context.release().supportedAlarm(command.kind()));
                    known.put("wants", command.wants());
                    known.put("need", command.need());
                    known.put("called", String.valueOf(called));
                    return dialogs.runTurn(
                                    context.with(context.before().withEmergency(open)),
                                    new Input.Event("emergency-reply", command.words(), known, List.of()))
                            .map(result -> withoutRepeats(
                                    result,
                                    said,
                                    context.release()
                                            .notices()
                                            .render(
                                                    notedNotice(
                                                            known,
                                                            called
                                                                    || command.ticket()
                                                                            .hasHelpline()),
                                                    Map.of())));
                })
                .map(result -> remembering(result, called));
    }

    private static String notedNotice(Map<String, String> ticket, boolean withoutNumbers) {
        if (Boolean.parseBoolean(ticket.get("ticket.told"))) {
            return "emergency-noted";
        }
        return withoutNumbers ? "emergency-noted-untold-brief" : "emergency-noted-untold";
    }

    /** This is no script, so that no edit of the dialogs can drop the words or the helpline. */
    private Mono<TurnResult> support(EmergencyCommand.Support command, MessageContext context) {
        String number = command.ticket().number();
        String words = command.words().text();
        NotificationTexts texts = context.release().notices();
        boolean called = command.called() || context.before().hasCalledRescuers();
        String kind = leastRecent(command.ticket(), context);
        return actions.execute(
                        command.hurry()
                                ? new DialogAction.Urge(number, words)
                                : new DialogAction.AddToTicket(number, words),
                        context)
                .then(Mono.defer(() -> find(command.ticket(), context)))
                .map(ticket -> Boolean.parseBoolean(ticket.get("ticket.told"))
                        ? kind
                        : kind + "\n" + texts.render("support-untold", Map.of()))
                .flatMap(text ->
                        dialogs.say(context, text + "\n" + HelplineReplies.line(command.ticket(), called, texts)))
                .map(result -> rememberingLast(result, kind, called));
    }

    private static String leastRecent(KnownTicket alarm, MessageContext context) {
        StoredConversation.Emergency open = context.before().emergency();
        List<Integer> said = open == null ? List.of() : open.said();
        return HelplineReplies.supportTexts(alarm, context.release().notices()).stream()
                .min(Comparator.comparingInt(text -> said.indexOf(text.hashCode())))
                .orElseThrow();
    }

    private static TurnResult rememberingLast(TurnResult result, String text, boolean called) {
        StoredConversation.Emergency open = result.after().emergency();
        if (open == null) {
            return result;
        }
        List<Integer> said = Stream.concat(
                        open.said().stream().filter(hash -> hash != text.hashCode()), Stream.of(text.hashCode()))
                .toList();
        return result.withState(result.after().withEmergency(open.withSaid(said).withCalled(called)));
    }

    /** A frightened person who reads the same paragraph again takes it that nobody is listening. */
    private static TurnResult withoutRepeats(TurnResult result, List<Integer> said, String otherwise) {
        List<String> statements = result.withoutOpenQuestion().replies();
        List<String> replies = new ArrayList<>(statements.stream()
                .filter(reply -> !said.contains(reply.hashCode()))
                .toList());
        if (replies.isEmpty()) {
            replies.add(otherwise);
        }
        replies.addAll(
                result.replies().subList(statements.size(), result.replies().size()));
        return result.withReplies(replies);
    }

    private static TurnResult remembering(TurnResult result, boolean called) {
        StoredConversation.Emergency open = result.after().emergency();
        if (open == null) {
            return result;
        }
        List<Integer> said = Stream.concat(
                        open.said().stream(), result.replies().stream().map(String::hashCode))
                .distinct()
                .toList();
        return result.withState(result.after().withEmergency(open.withSaid(said).withCalled(called)));
    }

    /** The ticket stays open as a matter for today, so somebody looks at it soon even if the bot has misunderstood. */
    private Mono<TurnResult> lower(EmergencyCommand.NoDanger command, MessageContext context) {
        Script script = context.release().scripts().named(command.script()).orElse(null);
        String number = command.ticket().number();
        return actions.execute(
                        new DialogAction.LowerAlarm(number, command.words().text()), context)
                .flatMap(lowered -> {
                    if (!Boolean.parseBoolean(lowered.values().get("changed"))) {
                        return callOff(command.ticket(), command.words(), context);
                    }
                    Mono<Input.Outcome> sorted = script == null
                            ? Mono.just(lowered)
                            : actions.execute(
                                    new DialogAction.Recategorize(number, script.name(), script.title(), ""), context);
                    DialogFrame top = context.before().dialogState().top();
                    // Another report that waits for its answer goes on.
                    StoredConversation calm = (top != null && top.answers().containsKey("alarm")
                                    ? context.before().withoutTop()
                                    : context.before())
                            .withEmergency(null);
                    return sorted.flatMap(ticket -> {
                        Map<String, String> values = FollowUpHandlers.ticketVariables(ticket);
                        values.put("due", values.getOrDefault("ticket.due", ""));
                        String notice =
                                values.getOrDefault("ticket.place", "").isEmpty() ? "no-danger-where" : "no-danger";
                        return dialogs.say(
                                context.with(calm), context.release().notices().render(notice, values));
                    });
                });
    }

    /** The script ends with the numbers to call, so it is not for somebody who has called. */
    private Mono<TurnResult> callOff(KnownTicket ticket, Input.Words words, MessageContext context) {
        return find(ticket, context)
                .flatMap(known -> {
                    if (context.before().hasCalledRescuers()) {
                        String text = context.release().notices().render("called-off-called", known);
                        return actions.execute(new DialogAction.AddToTicket(ticket.number(), words.text()), context)
                                .then(Mono.defer(() -> dialogs.say(context, text)));
                    }
                    known.put("asking", String.valueOf(context.isInDialog()));
                    return dialogs.runTurn(context, new Input.Event("called-off", words, known, List.of()));
                })
                .map(result -> result.withState(result.after().withCalledOffAt(clock.instant())));
    }

    private Mono<Map<String, String>> find(KnownTicket ticket, MessageContext context) {
        return actions.execute(new DialogAction.FindTicket(ticket.number()), context)
                .map(FollowUpHandlers::ticketVariables);
    }
}
