package org.bandeng.conversation.state;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.ConversationProperties;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.data.RedisScripts;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Implements the conversation lock with a queue, a lease and a fencing token in Redis.
 *
 * <p>A resident's keys share a hash tag, so that they are on one cluster node. A dead holder loses its lease after {@link
 * #LEASE}, and a dead waiter is skipped after {@link #WAITER_TIMEOUT}. If a holder resumes after being replaced, the database rejects
 * its fencing token.
 */
@Component
@Slf4j
class RedisConversationLock implements ConversationLock {

    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration RENEW_INTERVAL = LEASE.dividedBy(3);
    private static final Duration WAITER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RATE_WINDOW = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

    /** WeChat redelivers within 15 s ("接收普通消息", reported practice). PostgreSQL recognizes later duplicates. */
    private static final Duration REPLY_TTL = Duration.ofMinutes(1);

    /** A message on the disk of an instance that is gone must not silence its sender for ever. */
    private static final Duration KEPT_TTL = Duration.ofMinutes(10);

    private static final RedisScript<?> MARK_KEPT = RedisScripts.read("mark-kept");
    private static final RedisScript<?> BEGIN = RedisScripts.read("begin-turn");
    private static final RedisScript<?> END = RedisScripts.read("end-turn");
    private static final RedisScript<?> RENEW = RedisScripts.read("keep-turn");

    private final ReactiveStringRedisTemplate redis;
    private final RedisScripts scripts;
    private final JsonMapper json;
    private final Duration stateTtl;
    private final Clock clock;

    RedisConversationLock(
            ReactiveStringRedisTemplate redis,
            RedisScripts scripts,
            JsonMapper json,
            ConversationProperties properties,
            Clock clock) {
        this.clock = clock;
        this.redis = redis;
        this.scripts = scripts;
        this.json = json;
        this.stateTtl = properties.stateTtl();
    }

    @Override
    public Mono<Turn> acquire(OpenId openId, String messageKey) {
        Keys keys = new Keys(openId);
        String lease = UUID.randomUUID().toString();
        List<String> names = List.of(
                keys.reply(messageKey),
                keys.lock(),
                keys.queue(),
                keys.beats(),
                keys.state(),
                keys.lastTurn(),
                keys.kept());
        List<String> arguments = List.of(
                messageKey,
                lease,
                String.valueOf(LEASE.toMillis()),
                String.valueOf(WAITER_TIMEOUT.toMillis()),
                String.valueOf(RATE_WINDOW.toMillis()),
                String.valueOf(clock.millis() - KEPT_TTL.toMillis()));
        return retryUntilAcquired(scripts.runForStrings(BEGIN, names, arguments)
                        .mapNotNull(answer -> turn(answer, openId, messageKey, lease)))
                .doOnError(problem -> releaseLater(new Acquired(
                        openId,
                        messageKey,
                        0,
                        lease + "|" + messageKey,
                        StoredConversation.EMPTY,
                        0,
                        false,
                        List.of())));
    }

    /** A stalled Redis runs the abandoned script when it goes on. The release behind it spares the next message a lease's wait. */
    private void releaseLater(Acquired abandoned) {
        release(abandoned)
                .subscribe(null, problem -> log.debug("An abandoned lock may stay until its lease ends", problem));
    }

    /** Nearly every first attempt succeeds, so the retry chain is built lazily. */
    private static Mono<Turn> retryUntilAcquired(Mono<Turn> attempt) {
        return attempt.switchIfEmpty(Mono.defer(() -> attempt.delaySubscription(POLL_INTERVAL)
                .repeatWhenEmpty(again -> again)
                .map(turn -> turn instanceof Acquired acquired ? acquired.withWaited(true) : turn)));
    }

    private @Nullable Turn turn(List<String> answer, OpenId openId, String messageKey, String lease) {
        return switch (answer.get(0)) {
            case "done" -> new AlreadyHandled(json.readValue(answer.get(1), Reply.class));
            case "begun" ->
                new Acquired(
                        openId,
                        messageKey,
                        Long.parseLong(answer.get(1)),
                        lease + "|" + messageKey,
                        state(answer.get(2)),
                        Integer.parseInt(answer.get(3)),
                        false,
                        answer.subList(4, answer.size()));
            default -> null;
        };
    }

    @Override
    public Mono<StoredConversation> peek(OpenId openId) {
        return redis.opsForValue()
                .get(new Keys(openId).state())
                .defaultIfEmpty("")
                .map(this::state);
    }

    /** A state that cannot be read is dropped: the resident starts over, which is better than being stuck. */
    private StoredConversation state(String stored) {
        if (stored.isEmpty()) {
            return StoredConversation.EMPTY;
        }
        try {
            StoredConversation state =
                    json.treeToValue(StateMigration.migrate(json.readTree(stored)), StoredConversation.class);
            return state.version() == StoredConversation.VERSION ? state : StoredConversation.EMPTY;
        } catch (JacksonException e) {
            log.warn(
                    "A conversation's state is in no known form and was dropped: {}",
                    e.getClass().getSimpleName());
            return StoredConversation.EMPTY;
        }
    }

    @Override
    public Mono<Void> renew(Acquired turn, Duration limit) {
        return Flux.interval(RENEW_INTERVAL)
                .take(limit.dividedBy(RENEW_INTERVAL))
                .onBackpressureDrop()
                .concatMap(tick -> scripts.runForBoolean(
                        RENEW,
                        List.of(new Keys(turn.openId()).lock()),
                        List.of(turn.lease(), String.valueOf(LEASE.toMillis()))))
                .then();
    }

    @Override
    public Mono<Void> commit(Acquired turn, ResidentId resident, StoredConversation state, Reply reply) {
        String stored = state.isEmpty() ? "" : json.writeValueAsString(state);
        return commit(turn, stored, json.writeValueAsString(reply), ChangeFeed.messageFor(resident));
    }

    @Override
    public Mono<Void> release(Acquired turn) {
        return commit(turn, "", "", "");
    }

    @Override
    public Mono<Void> markKept(OpenId openId, String messageKey, Instant arrivedAt) {
        return scripts.runForBoolean(
                        MARK_KEPT,
                        List.of(new Keys(openId).kept()),
                        List.of(
                                messageKey,
                                String.valueOf(arrivedAt.toEpochMilli()),
                                String.valueOf(KEPT_TTL.toMillis())))
                .then();
    }

    private Mono<Void> commit(Acquired turn, String state, String reply, String change) {
        Keys keys = new Keys(turn.openId());
        return scripts.runForBoolean(
                        END,
                        List.of(keys.reply(turn.messageKey()), keys.lock(), keys.state()),
                        List.of(
                                turn.lease(),
                                state,
                                String.valueOf(stateTtl.toSeconds()),
                                reply,
                                String.valueOf(REPLY_TTL.toSeconds()),
                                ChangeFeed.CHANNEL,
                                change))
                .then();
    }

    private record Keys(OpenId openId) {
        String reply(String messageKey) {
            return name("reply:" + messageKey);
        }

        String lock() {
            return name("lock");
        }

        String queue() {
            return name("queue");
        }

        String beats() {
            return name("beats");
        }

        String state() {
            return name("state");
        }

        String kept() {
            return name("kept");
        }

        String lastTurn() {
            return name("last-turn");
        }

        private String name(String what) {
            return "bandeng:{" + openId.value() + "}:" + what;
        }
    }
}
