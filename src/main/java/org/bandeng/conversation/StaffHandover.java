package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Keeps the bot silent while staff answer the resident. */
@Component
@RequiredArgsConstructor
public class StaffHandover {

    private static final Duration HOLDING_REPLY_INTERVAL = Duration.ofMinutes(10);

    private final DialogRunner dialogs;
    private final ResidentRepository residents;
    private final Transcript transcript;
    private final ConversationProperties properties;
    private final Clock clock;

    /** Returns whether staff are handling the conversation. Hands it back to the bot if their lease has expired. */
    private Mono<Boolean> answeredByStaff(MessageContext context) {
        Instant since = context.resident().withStaffSince();
        if (since == null) {
            return Mono.just(false);
        }
        if (since.plus(properties.staffLease()).isBefore(Instant.now(clock))) {
            return context.requireTransaction(
                            () -> residents.handBack(context.resident().id()))
                    .thenReturn(false);
        }
        return Mono.just(true);
    }

    public Mono<TurnResult> unlessStaff(MessageContext context, Supplier<Mono<TurnResult>> bot) {
        return answeredByStaff(context).flatMap(staff -> staff ? holdingReply(context) : bot.get());
    }

    /** Runs the bot unless staff have taken over, so that the two never ask questions at once. */
    public Mono<TurnResult> unlessTakenOver(MessageContext context, Supplier<Mono<TurnResult>> bot) {
        return isTakenOver(context).flatMap(taken -> taken ? holdingReply(context) : bot.get());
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
        return answeredByStaff(context)
                .flatMap(staff -> staff ? transcript.staffWroteSince(context.sender(), since) : Mono.just(false));
    }

    /** Sends an occasional holding reply until staff answer. */
    private Mono<TurnResult> holdingReply(MessageContext context) {
        Instant now = Instant.now(clock);
        Instant lastHoldingReply = context.before().holdingReplyAt();
        Instant since = Optional.ofNullable(context.resident().withStaffSince()).orElse(now);
        boolean recently = lastHoldingReply != null
                && lastHoldingReply.isAfter(since)
                && lastHoldingReply.plus(HOLDING_REPLY_INTERVAL).isAfter(now);
        return transcript.staffWroteSince(context.resident().id(), since).flatMap(wrote -> {
            if (wrote || recently || context.messageId() == 0) {
                return Mono.just(TurnResult.silent(context.before()));
            }
            return dialogs.runEvent("with-staff", context)
                    .map(turnResult -> turnResult.withState(turnResult.after().withHoldingReplyAt(now)));
        });
    }
}
