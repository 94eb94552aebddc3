package org.bandeng.conversation.state;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.Arrival;
import org.bandeng.conversation.Processed;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.reply.PassiveReplies;
import org.bandeng.conversation.reply.Reply;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.redis.RedisConnectionFailureException;
import org.springframework.data.redis.RedisSystemException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Runs a resident's turns one at a time and in order, with Redis or without it. */
@Component
@RequiredArgsConstructor
@Slf4j
public class LockedConversations {

    /** A turn is aborted after this time to free its connections. A normal turn takes a few milliseconds. */
    private static final Duration TURN_TIMEOUT = Duration.ofSeconds(20);

    private final ConversationLock lock;
    private final LocalTurnQueue localTurns = new LocalTurnQueue();
    private final FallbackStates fallbackStates;
    private final PassiveReplies replies;
    private final ResidentRepository residents;
    private final TransactionalOperator transaction;

    /**
     * Runs a message's turn, unless its reply is cached, and returns the reply to the call.
     *
     * @param waiting how long the turn may wait for outside services
     */
    public Mono<Reply> inTurn(
            InboundMessage message, Duration waiting, Function<LockedConversation, Mono<Processed>> work) {
        return lock.acquire(message.openId(), message.key())
                .map(turn -> turn instanceof ConversationLock.AlreadyHandled handled
                        ? replies.repeat(handled.reply(), message)
                        : withRedis((ConversationLock.Acquired) turn, TURN_TIMEOUT.plus(waiting), work)
                                .flatMap(done -> replies.to(message, done)))
                // Only a failure of the lock is Redis's. PostgreSQL's timeouts have the same type.
                .onErrorResume(LockedConversations::isRedisDown, away -> {
                    log.warn("Redis does not answer; the message is processed without it", away);
                    return Mono.just(localTurns.inOrder(
                            message.openId(),
                            Mono.defer(() -> work.apply(new InDatabase(message)))
                                    .flatMap(done -> replies.to(message, done))));
                })
                .flatMap(reply -> reply);
    }

    /**
     * Runs a turn that no message has started, in a transaction.
     *
     * @param key the same key runs only once within a minute
     * @param work returns the new state
     * @return false if the work was empty, or a later turn came first
     */
    public Mono<Boolean> withoutMessage(
            Resident resident, String key, BiFunction<Resident, StoredConversation, Mono<StoredConversation>> work) {
        return lock.acquire(resident.openId(), key)
                .ofType(ConversationLock.Acquired.class)
                .flatMap(turn -> residents
                        .lockForTurn(turn.openId(), resident.account(), turn.fence())
                        .flatMap(present -> fallbackStates
                                .newerThan(present.id(), turn.state())
                                .flatMap(state -> work.apply(present, state))
                                .delayUntil(after -> fallbackStates.delete(present.id())))
                        .as(transaction::transactional)
                        .flatMap(after -> lock.commit(turn, resident.id(), after, Reply.NONE)
                                .onErrorResume(
                                        LockedConversations::isRedisDown,
                                        away -> fallbackStates.save(resident.id(), after))
                                .thenReturn(true))
                        .switchIfEmpty(Mono.defer(() -> lock.release(turn).thenReturn(false)))
                        .onErrorResume(problem -> release(turn, problem)));
    }

    private Mono<Processed> withRedis(
            ConversationLock.Acquired turn, Duration limit, Function<LockedConversation, Mono<Processed>> work) {
        Mono<Processed> timeout = lock.renew(turn, limit)
                .then(Mono.error(() -> new TimeoutException("The turn took longer than " + limit)));
        return Mono.firstWithSignal(Mono.defer(() -> work.apply(new InRedis(turn))), timeout)
                .delayUntil(done -> lock.commit(turn, done.sender(), done.after(), done.reply())
                        .onErrorResume(
                                LockedConversations::isRedisDown,
                                away -> fallbackStates.save(done.sender(), done.after())))
                .onErrorResume(problem -> release(turn, problem));
    }

    private <T> Mono<T> release(ConversationLock.Acquired turn, Throwable problem) {
        return lock.release(turn).onErrorComplete(DataAccessException.class).then(Mono.error(problem));
    }

    private static boolean isRedisDown(Throwable problem) {
        return problem instanceof RedisConnectionFailureException
                || problem instanceof RedisSystemException
                || problem instanceof QueryTimeoutException;
    }

    /** Redis keeps the state, and takes it back from PostgreSQL after an outage. */
    @RequiredArgsConstructor
    private final class InRedis implements LockedConversation {

        private final ConversationLock.Acquired turn;

        @Override
        public ConversationLock.Acquired turn() {
            return turn;
        }

        @Override
        public Mono<StoredConversation> load(Arrival arrival) {
            return arrival.hasFallbackState()
                    ? fallbackStates.newerThan(arrival.sender().id(), turn.state())
                    : Mono.just(turn.state());
        }

        @Override
        public Mono<Void> save(Arrival arrival, StoredConversation state) {
            return arrival.hasFallbackState()
                    ? fallbackStates.delete(arrival.sender().id())
                    : Mono.empty();
        }
    }

    /** PostgreSQL keeps the state, and the resident's row guards it against other instances. */
    @RequiredArgsConstructor
    private final class InDatabase implements LockedConversation {

        private final InboundMessage message;

        @Override
        public ConversationLock.Acquired turn() {
            return new ConversationLock.Acquired(
                    message.openId(),
                    message.key(),
                    ResidentRepository.NEXT_FENCE,
                    "",
                    StoredConversation.EMPTY,
                    0,
                    false,
                    List.of());
        }

        @Override
        public Mono<StoredConversation> load(Arrival arrival) {
            return fallbackStates.load(arrival.sender().id());
        }

        @Override
        public Mono<Void> save(Arrival arrival, StoredConversation state) {
            return fallbackStates.save(arrival.sender().id(), state);
        }
    }
}
