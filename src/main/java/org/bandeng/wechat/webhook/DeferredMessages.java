package org.bandeng.wechat.webhook;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.inbound.DeferredProcessing;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.wechat.WeChatProperties;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Stores webhook calls that were acknowledged early, until they have been processed. */
@Repository
@RequiredArgsConstructor
@Slf4j
class DeferredMessages implements PersonalDataStore {

    /** Processing never takes this long, so an older call was left by a crashed instance. */
    private static final Duration ABANDONED_AFTER = Duration.ofSeconds(90);

    private static final int MAX_ATTEMPTS = 20;

    /** Bounds the memory after a long overload. */
    private static final int SPOOLED_AT_ONCE = 5_000;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private final Sql sql;
    private final CallSpool spool;
    private final ResidentRepository residents;
    private final WeChatProperties properties;
    private final Clock clock;

    /**
     * A deferred call.
     *
     * @param call distinguishes calls whose bodies have no timestamp
     */
    record DeferredCall(String key, String body, String call) {}

    /** Returns the callbacks that store a call when it times out and delete it after processing. */
    DeferredProcessing processingFor(DeferredCall late) {
        Instant receivedAt = clock.instant();
        return new DeferredProcessing() {
            @Override
            public Mono<Void> store() {
                return sql.execute("""
                                insert into deferred_message (dedup_key, body, call, received_at) values ($1, $2, $3, $4)
                                on conflict (dedup_key) do nothing""", late.key, late.body, late.call, clock.instant())
                        .timeout(properties.storeWithin(), Schedulers.single());
            }

            @Override
            public Mono<Void> spool() {
                return spool.add(late.key, late.body, late.call, receivedAt);
            }

            @Override
            public Mono<Void> markProcessed() {
                return delete(late.key);
            }
        };
    }

    /** Deletes a processed call from the disk and the database. Never fails. */
    Mono<Void> delete(String key) {
        return spool.remove(key)
                .then(sql.execute("delete from deferred_message where dedup_key = $1", key))
                .onErrorResume(problem -> {
                    log.warn("A late message is done but still kept, it will be looked at again", problem);
                    return Mono.empty();
                });
    }

    /** Returns the calls on disk, oldest first. Returns none while the database does not answer. */
    Flux<DeferredCall> spooled() {
        return spool.oldest(SPOOLED_AT_ONCE)
                .filter(calls -> !calls.isEmpty())
                .filterWhen(calls -> sql.queryFirst(Boolean.class, "select true")
                        .timeout(PROBE_TIMEOUT)
                        .onErrorReturn(false))
                .flatMapIterable(calls -> calls)
                .map(kept -> new DeferredCall(kept.key(), kept.body(), kept.call()));
    }

    /** Claims the calls that a crashed instance left unprocessed. */
    Flux<DeferredCall> claimAbandoned() {
        Instant now = Instant.now(clock);
        return sql.query(DeferredCall.class, """
                        update deferred_message set attempts = attempts + 1, received_at = $1 where dedup_key in (
                            select dedup_key from deferred_message where received_at < $2 and attempts < $3
                            order by received_at limit 10 for update skip locked)
                        returning dedup_key as key, body, call""", now, now.minus(ABANDONED_AFTER), MAX_ATTEMPTS);
    }

    @Override
    public Mono<Void> erase(long resident) {
        return residents
                .find(new ResidentId(resident))
                .map(found -> "|" + found.openId().value() + "|")
                .flatMap(sender -> spool.list()
                        .flatMapIterable(calls -> calls)
                        .filter(call -> call.key().contains(sender))
                        .concatMap(call -> spool.remove(call.key()))
                        .then(sql.execute("delete from deferred_message where strpos(dedup_key, $1) > 0", sender)));
    }
}
