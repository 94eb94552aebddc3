package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.emergency.HelplineReplies;
import org.bandeng.conversation.handler.CommandHandler;
import org.bandeng.conversation.handler.CommandHandlers;
import org.bandeng.conversation.history.StaffWaits;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.GeneralCommand;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Keeps the bot in the background while staff answer the resident. */
@Component
@RequiredArgsConstructor
public class StaffHandover implements CommandHandlers {

    /** Whoever has waited this long for staff gets a line for every message. */
    private static final Duration LONG_WAIT = Duration.ofMinutes(10);

    /** A colleague who has not written for this long may have left. */
    private static final Duration STAFF_PRESENT_FOR = Duration.ofMinutes(3);

    private final DialogRunner dialogs;
    private final ResidentRepository residents;
    private final Transcript transcript;
    private final StaffWaits waits;
    private final ConversationProperties properties;
    private final Clock clock;

    @Override
    public List<CommandHandler<?>> handlers() {
        return List.of(
                CommandHandler.of(GeneralCommand.MessageToStaff.class, (command, context) -> holdingReply(context)));
    }

    /** Returns whether the bot leaves the answers to staff. After it has only passed words on, it goes on until they write. */
    Mono<Boolean> isWithStaff(MessageContext context) {
        return hasLease(context)
                .flatMap(lease -> lease ? awaitsReader(context).map(unread -> !unread) : Mono.just(false));
    }

    /** The lease runs from the handover, from the staff's last message, and from the last request for a person. */
    private Mono<Boolean> hasLease(MessageContext context) {
        Instant since = context.resident().withStaffSince();
        Instant earliest = clock.instant().minus(properties.staffLease());
        if (since == null || !since.isBefore(earliest)) {
            return Mono.just(since != null);
        }
        return transcript
                .staffWroteSince(context.sender(), earliest)
                .filter(wrote -> wrote)
                .switchIfEmpty(waitBefore(context)
                        .mapNotNull(StaffWaits.Wait::requestedAt)
                        .map(at -> !at.isBefore(earliest)))
                .defaultIfEmpty(false);
    }

    private Mono<StaffWaits.Wait> waitBefore(MessageContext context) {
        return waits.findBefore(context.sender(), context.messageId());
    }

    private Mono<Boolean> awaitsReader(MessageContext context) {
        Instant passedOn = context.before().passedOnAt();
        return passedOn == null
                ? Mono.just(false)
                : transcript.staffWroteSince(context.sender(), passedOn).map(wrote -> !wrote);
    }

    /** Hands the conversation back if the staff's lease has expired. A resident who still waits stays in the queue, although the bot answers again. */
    Mono<Void> endExpiredLease(MessageContext context) {
        return context.resident().isWithStaff()
                ? hasLease(context).flatMap(lease -> lease ? Mono.empty() : handBackUnlessWaiting(context))
                : Mono.empty();
    }

    private Mono<Void> handBackUnlessWaiting(MessageContext context) {
        return waitBefore(context)
                .hasElement()
                .filter(waiting -> !waiting)
                .flatMap(answered -> residents.handBack(context.sender()))
                .then();
    }

    public Mono<TurnResult> unlessStaff(MessageContext context, Supplier<Mono<TurnResult>> bot) {
        return isWithStaff(context)
                .flatMap(staff ->
                        staff ? holdingReply(context) : endExpiredLease(context).then(Mono.defer(bot)));
    }

    /** Runs the bot unless staff have taken over, so that the two never ask questions at once. */
    public Mono<TurnResult> unlessTakenOver(MessageContext context, Supplier<Mono<TurnResult>> bot) {
        return isTakenOver(context)
                .flatMap(taken ->
                        taken ? holdingReply(context) : endExpiredLease(context).then(Mono.defer(bot)));
    }

    /** Returns whether staff have written since the handover, and since the bot last asked a question or took an emergency. */
    public Mono<Boolean> isTakenOver(MessageContext context) {
        StoredConversation.Emergency emergency = context.before().emergency();
        Instant since = Stream.of(
                        context.resident().withStaffSince(),
                        context.before().askedAt(),
                        emergency == null ? null : emergency.since())
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        return hasLease(context)
                .flatMap(lease -> lease ? transcript.staffWroteSince(context.sender(), since) : Mono.just(false));
    }

    /** Answers a message that would get no reply, unless it is one of several in a row to staff. */
    Mono<TurnResult> breakSilence(TurnResult result, Situation situation, MessageContext context) {
        if (!result.reply().isEmpty() || context.messageId() == 0) {
            return Mono.just(result);
        }
        if (!HelplineReplies.isCrisis(situation, context)) {
            return Mono.just(situation.sender().withStaff() ? result : result.with(notice("received", context)));
        }
        return isStaffPresent(context)
                .map(present -> present ? result : HelplineReplies.insteadOfSilence(result, situation.texts()));
    }

    private Mono<Boolean> isStaffPresent(MessageContext context) {
        return transcript.staffWroteSince(context.sender(), Instant.now(clock).minus(STAFF_PRESENT_FOR));
    }

    /** Acknowledges the first message after the staff's, a question, and any message after a long wait. */
    private Mono<TurnResult> holdingReply(MessageContext context) {
        if (context.messageId() == 0) {
            return Mono.just(TurnResult.silent(context.before()));
        }
        Instant now = Instant.now(clock);
        Instant since = Objects.requireNonNullElse(context.resident().withStaffSince(), now);
        Instant held = context.before().holdingReplyAt();
        if (held == null || held.isBefore(since)) {
            return transcript
                    .staffWroteSince(context.sender(), since)
                    .flatMap(wrote -> firstReply(wrote, now, context));
        }
        boolean due = !held.plus(LONG_WAIT).isAfter(now)
                || context.before().isInEmergency(now)
                || QuestionForms.isQuestion(context.understood().text());
        return transcript
                .staffWroteSince(context.sender(), held)
                .flatMap(wrote -> wrote
                        ? firstReply(true, now, context)
                        : Mono.just(
                                due
                                        ? TurnResult.of(notice("still-with-staff", context), context.before())
                                        : TurnResult.silent(context.before())));
    }

    private Mono<TurnResult> firstReply(boolean staffWrote, Instant now, MessageContext context) {
        Mono<TurnResult> reply = staffWrote
                ? Mono.just(TurnResult.of(notice("passed-to-staff", context), context.before()))
                : dialogs.runEvent("with-staff", context);
        return reply.map(result -> result.withState(result.after().withHoldingReplyAt(now)));
    }

    private static ReplyPart notice(String name, MessageContext context) {
        return context.part(ReplyPart.Kind.RECEIPT, name, Map.of());
    }
}
