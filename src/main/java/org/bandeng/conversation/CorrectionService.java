package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.command.ConfidentialMessages;
import org.bandeng.conversation.correction.CommandSummary;
import org.bandeng.conversation.correction.CorrectionMenu;
import org.bandeng.conversation.correction.CorrectionRepository;
import org.bandeng.conversation.correction.InterpretedMessage;
import org.bandeng.conversation.correction.LearnedCorrections;
import org.bandeng.conversation.correction.MisreadState;
import org.bandeng.conversation.handler.CommandExecutor;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.reply.HeldUpdates;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.conversation.state.LockedConversations;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.data.ValidationException;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.learned.TurnSituations;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.CommandBuilder;
import org.bandeng.interpreter.reading.CorrectedTurns;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Carries out what staff say that a message meant. It is a turn like any other, with the same lock, handlers and replies. */
@Service
@RequiredArgsConstructor
public class CorrectionService {

    private static final int QUOTED_LENGTH = 20;

    private final ConversationLock lock;
    private final ResidentRepository residents;
    private final MessageContexts contexts;
    private final LockedConversations conversations;
    private final SituationLoader situations;
    private final TicketSource tickets;
    private final CommandExecutor executor;
    private final TurnRepository turns;
    private final Outbox outbox;
    private final HeldUpdates heldUpdates;
    private final ConfidentialMessages confidential;
    private final CorrectionRepository corrections;
    private final LearnedCorrections learned;
    private final Clock clock;

    /**
     * A correction as a member of staff asks for it.
     *
     * @param command the {@link CommandSummary#code} of one of the options
     * @param onTicket runs in the transaction for the number of each ticket that the command names or opens; an error undoes all
     */
    public record Request(
            ResidentId resident, long message, String command, StaffId staff, Function<String, Mono<Void>> onTicket) {}

    /**
     * A message in the resident's present situation.
     *
     * @param context has the state without what the wrong reading left
     */
    private record Subject(InterpretedMessage stored, MessageContext context, Situation situation, Message message) {

        List<CommandSummary> options() {
            return new CorrectionMenu(stored, situation, message).options();
        }
    }

    /** Returns the corrections that make sense for a message; none if it cannot be corrected. */
    public Flux<CommandSummary> options(ResidentId id, long message) {
        return residents
                .find(id)
                .flatMap(resident -> lock.peek(resident.openId()).flatMap(state -> load(resident, state, message)))
                .publishOn(Schedulers.parallel())
                .flatMapIterable(Subject::options);
    }

    /**
     * Carries out a correction and learns from it. Does nothing if it was carried out before, and fails with a {@link
     * ValidationException} if it is none of the {@link #options}.
     */
    public Mono<Void> correct(Request request) {
        return residents
                .find(request.resident())
                .filter(resident -> !resident.isErased())
                .flatMap(resident -> inTurn(request, resident))
                .then(learned.refresh());
    }

    private Mono<Void> inTurn(Request request, Resident resident) {
        return conversations
                .withoutMessage(
                        resident,
                        "correction|" + UUID.randomUUID(),
                        (present, state) -> load(present, state, request.message())
                                .flatMap(subject -> subject.stored.isCorrectedTo(request.command())
                                        ? Mono.just(state)
                                        : carryOut(request, subject, state)))
                .flatMap(done -> done ? Mono.empty() : ValidationException.error("correction"));
    }

    private Mono<Subject> load(Resident resident, StoredConversation state, long id) {
        return corrections
                .messages(resident.id(), List.of(id))
                .next()
                .filter(stored -> stored.isCorrectable(clock.instant()))
                .flatMap(stored -> contextOf(resident, state, stored).flatMap(present -> {
                    String text = ((InboundMessage.Content.Text) present.content()).text();
                    MessageContext context = present.with(
                            new MisreadState(stored, present.read(text, "").written()).removeFrom(state));
                    return situations
                            .load(context)
                            .map(situation -> new Subject(stored, context, situation, context.read(text, "")));
                }));
    }

    private Mono<MessageContext> contextOf(Resident resident, StoredConversation state, InterpretedMessage stored) {
        return contexts.of(
                resident,
                state,
                new InboundMessage.Content.Text(stored.text(), ""),
                stored.id(),
                null,
                new InboundMessageWriter.Subjects(
                        true, stored.interpretation().situation().staff(), null));
    }

    private Mono<StoredConversation> carryOut(Request request, Subject subject, StoredConversation before) {
        return Flux.fromIterable(subject.options())
                .filter(option -> option.code().equals(request.command()))
                .next()
                .flatMap(option -> {
                    Label label = option.label(subject.message.text());
                    return confidential
                            .writesInConfidence(request.resident())
                            .flatMap(secret -> corrections.add(
                                    request.message(),
                                    option,
                                    secret ? Optional.empty() : labelled(subject, label),
                                    request.staff()))
                            // A withdrawn ticket takes no note, so this comes first.
                            .then(
                                    label.target().isEmpty()
                                            ? Mono.empty()
                                            : request.onTicket().apply(label.target()))
                            .then(Mono.defer(() -> execute(subject, label)))
                            .delayUntil(result -> openedTickets(subject).concatMap(request.onTicket()))
                            .flatMap(result -> store(subject.context.with(before), result, label));
                });
    }

    private static Optional<LabelledTurn> labelled(Subject subject, Label label) {
        TurnSituation then = subject.stored.interpretation().situation();
        return subject.stored.interpretation().exact() || !CorrectedTurns.isLearnable(then, subject.message, label)
                ? Optional.empty()
                : Optional.of(TurnSituations.labelled(
                        "correction-" + subject.stored.id(), then, subject.situation, subject.message, label));
    }

    /** Thanks need nothing done, and a late 不客气 would use up one of the resident's few messages. */
    private Mono<TurnResult> execute(Subject subject, Label label) {
        if (label.kind().equals("thanks")) {
            return Mono.just(TurnResult.silent(subject.context.before()));
        }
        List<Command> commands = new CommandBuilder(subject.situation, subject.message)
                .buildCorrected(label, 1)
                .orElseThrow()
                .commands();
        Mono<TurnResult> done = execute(subject, commands, subject.context.before());
        // First aid needs no preface.
        return label.verb() == Verb.RAISE_ALARM
                ? done
                : done.flatMap(result ->
                                label.verb() == Verb.NOT_FIXED ? confirmReopening(subject, result) : Mono.just(result))
                        .map(result -> explained(subject, result));
    }

    private Mono<TurnResult> execute(Subject subject, List<Command> commands, StoredConversation state) {
        return executor.execute(
                new Plan(
                        subject.situation,
                        subject.message.written(),
                        List.of(),
                        List.of(subject.message.unmasked(new Decision.Execute(commands)))),
                subject.context.with(state));
    }

    /** The script asks before it reopens, because the bot only guesses. Staff do not, so they answer for the resident. */
    private Mono<TurnResult> confirmReopening(Subject subject, TurnResult result) {
        DialogFrame top = result.after().dialogState().top();
        boolean asks = top != null
                && subject.situation.scripts().named(top.dialog()).stream()
                        .anyMatch(script -> script.head().events().contains("follow-up"));
        Command yes = new DialogCommand.Answer(Input.Words.of(Answer.of(true).text()));
        return asks ? execute(subject, List.of(yes), result.after()).map(result::then) : Mono.just(result);
    }

    /** The resident's yes to an open question about danger must still raise the alarm. */
    private static TurnResult explained(Subject subject, TurnResult result) {
        Confirmation asked = subject.context.before().confirmation();
        TurnResult kept = asked != null && asked.kind() == Confirmation.Kind.DANGER
                ? result.withState(result.after().withConfirmation(asked))
                : result;
        Map<String, String> facts = Map.of("text", Excerpt.of(subject.message.written(), QUOTED_LENGTH));
        return kept.precededBy(subject.situation.texts().render("corrected", facts));
    }

    private Flux<String> openedTickets(Subject subject) {
        return tickets.ticketsOf(subject.context)
                .flatMapIterable(known -> known)
                .filter(ticket -> !ticket.isAssigned())
                .map(KnownTicket::number)
                .filter(number -> subject.situation.ticket(number).isEmpty());
    }

    /** The dialog history and the message keep the bot's own reading, so that a replay reads each message once. */
    private Mono<StoredConversation> store(MessageContext context, TurnResult result, Label label) {
        OutgoingMessage reply = OutgoingMessage.reply(
                context.sender(),
                result.composedBy(heldUpdates.composer()).reply(),
                result.choices(),
                context.messageId(),
                Duration.ZERO);
        Mono<Void> sent = result.reply().isEmpty()
                ? Mono.empty()
                : outbox.put(label.verb() == Verb.RAISE_ALARM ? reply.urgent() : reply);
        return sent.then(turns.store(context, TurnResult.silent(result.after())))
                .thenReturn(result.after());
    }
}
