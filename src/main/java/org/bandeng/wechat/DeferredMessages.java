package org.bandeng.wechat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.bandeng.conversation.DeferredProcessing;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The calls that were answered before their work was done, kept until it is. */
@Repository
class DeferredMessages implements PersonalDataStore {

    private static final Logger LOG = LoggerFactory.getLogger(DeferredMessages.class);

    /** No work takes so long; who is still here then was left by a program that died. */
    private static final Duration LEFT_BEHIND = Duration.ofSeconds(90);

    private static final int MAX_ATTEMPTS = 20;

    private final Sql sql;
    private final Clock clock;

    DeferredMessages(Sql sql, Clock clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /** @param call what tells apart two calls whose bodies do not say when they were sent */
    record Late(String key, String body, String call) {}

    /** Where a call is kept when its time is over. */
    DeferredProcessing mailFor(Late late) {
        return new DeferredProcessing() {
            @Override
            public Mono<Void> keep() {
                return sql.execute("""
                                insert into late_message (dedup_key, body, call, received_at) values ($1, $2, $3, $4)
                                on conflict (dedup_key) do nothing""", late.key, late.body.replace('\0', '\uFFFD'), late.call, clock.instant());
            }

            @Override
            public Mono<Void> taken() {
                return sql.execute("delete from late_message where dedup_key = $1", late.key)
                        .onErrorResume(problem -> {
                            LOG.warn("A late message is done but still kept, it will be looked at again", problem);
                            return Mono.empty();
                        });
            }
        };
    }

    /** Those that a program left behind, each for one instance alone. */
    Flux<Late> leftBehind() {
        Instant now = Instant.now(clock);
        return sql.query(Late.class, """
                        update late_message set attempts = attempts + 1, received_at = $1 where dedup_key in (
                            select dedup_key from late_message where received_at < $2 and attempts < $3
                            order by received_at limit 10 for update skip locked)
                        returning dedup_key as key, body, call""", now, now.minus(LEFT_BEHIND), MAX_ATTEMPTS);
    }

    @Override
    public Mono<Void> erase(long resident) {
        return sql.execute(
                "delete from late_message where dedup_key like (select '%|' || open_id || '|%' from resident where id = $1)",
                resident);
    }
}
