package org.bandeng.conversation.inbound;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Keeps a message behind its sender's earlier ones that have failed or were postponed. Only what may be an alarm overtakes them. */
@Component
@RequiredArgsConstructor
@Slf4j
class MessageOrder {

    private final TurnAdmission admission;
    private final ConversationLock lock;
    private final OutageAlarm alarm;
    private final Sql sql;
    private final Clock clock;

    /** Says that a message must be kept until an earlier one is done. Nothing is wrong with the message itself. */
    static final class EarlierMessageException extends RuntimeException {

        EarlierMessageException() {
            super("An earlier message of the sender is not processed yet");
        }
    }

    /** Returns callbacks that also hold the sender's later messages back while this one is kept. */
    DeferredProcessing announcing(InboundMessage message, DeferredProcessing later) {
        Instant arrivedAt = clock.instant();
        return new DeferredProcessing() {
            @Override
            public Mono<Void> store() {
                return later.store().doOnSuccess(stored -> tellOtherInstances(message, arrivedAt));
            }

            @Override
            public Mono<Void> spool() {
                // Nothing will resume a message that the disk has refused, so the sender's next one must not wait for
                // it.
                return later.spool()
                        .doOnSuccess(written -> tellOtherInstances(message, arrivedAt))
                        .doOnError(problem -> admission.caughtUp(message));
            }

            @Override
            public Mono<Void> markProcessed() {
                return later.markProcessed();
            }
        };
    }

    /** Redis may be down, so the call does not wait. */
    private void tellOtherInstances(InboundMessage message, Instant arrivedAt) {
        lock.markKept(message.openId(), message.key(), arrivedAt)
                .subscribe(null, problem -> log.debug("Only this instance knows of a kept message", problem));
    }

    /**
     * Fails with an {@link EarlierMessageException} if the message has to wait. It needs the sender's lock, because the turn before may
     * have failed just now.
     *
     * @param resumed whether it was kept itself; this instance takes such messages up in their order
     * @param later those that follow it in that order; one may have arrived first, and the two must not wait for each other
     */
    Mono<Void> check(
            InboundMessage message, ConversationLock.Acquired turn, boolean resumed, List<InboundMessage> later) {
        List<String> earlier = turn.keptBefore().stream()
                .filter(key -> later.stream().noneMatch(each -> each.key().equals(key)))
                .toList();
        boolean keptHere = !resumed && admission.hasPostponed(message.openId());
        if (!keptHere && earlier.isEmpty()) {
            return Mono.empty();
        }
        return (keptHere ? Mono.just(true) : anyUnprocessed(earlier))
                .publishOn(admission.schedulerFor(message.openId()))
                .filter(behind -> behind && !mayBeAlarm(message, turn.state()))
                .flatMap(behind -> Mono.error(new EarlierMessageException()));
    }

    private Mono<Boolean> anyUnprocessed(List<String> keys) {
        return sql.queryFirst(
                Boolean.class,
                "select count(*) < $2 from message where dedup_key = any($1::text[])",
                keys,
                keys.size());
    }

    /** Nobody knows yet what a recording says, and a bare yes may confirm a danger. */
    private boolean mayBeAlarm(InboundMessage message, StoredConversation state) {

        return admission.isInDanger(message.openId())
                || state.isInEmergency(clock.instant())
                || state.asksAboutDanger()
                || message.content().forAnalysis() instanceof InboundMessage.Content.Voice
                || alarm.mayBeEmergency(message);
    }
}
