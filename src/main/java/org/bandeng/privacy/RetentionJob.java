package org.bandeng.privacy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.media.MediaService;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Deletes messages and their media after the configured retention period (个人信息保护法, Article 19: as short as the purpose allows).
 * If a ticket is open or changed within that period, its messages are kept. So are its resident's messages from one day before
 * it was opened. The ticket's own history still records what was done, where and when.
 */
@Component
@Slf4j
public class RetentionJob {

    /** Messages per transaction. Other transactions can use the tables between batches. */
    private static final int BATCH = 500;

    private final Sql sql;
    private final MediaService media;
    private final TransactionalOperator transaction;
    private final Clock clock;
    private final Duration conversations;
    private final List<PersonalDataStore> stores;

    RetentionJob(
            Sql sql,
            MediaService media,
            TransactionalOperator transaction,
            Clock clock,
            @Value("${bandeng.retention.conversations}") Duration conversations,
            List<PersonalDataStore> stores) {
        this.sql = sql;
        this.media = media;
        this.transaction = transaction;
        this.clock = clock;
        this.conversations = conversations;
        this.stores = stores;
    }

    /** Returns the retention period of conversations; zero means forever. */
    public Duration conversations() {
        return conversations;
    }

    /** Returns the time of the oldest stored message; empty if there is none. */
    public Mono<Instant> oldestMessageTime() {
        return sql.queryFirst(Instant.class, "select created_at from message order by id limit 1");
    }

    /** Deletes data older than the retention period. */
    @Scheduled(fixedDelay = 6, initialDelay = 1, timeUnit = TimeUnit.HOURS)
    Mono<Void> deleteExpired() {
        return conversations.isZero()
                ? Mono.empty()
                : Mono.defer(this::deleteBatch)
                        .repeat()
                        .takeUntil(forgotten -> forgotten < BATCH)
                        .reduce(Integer::sum)
                        .filter(forgotten -> forgotten > 0)
                        .doOnNext(forgotten -> log.info("{} old messages are forgotten", forgotten))
                        .then(Flux.fromIterable(stores)
                                .concatMap(store -> store.expire(clock.instant().minus(conversations)))
                                .then());
    }

    private Mono<Integer> deleteBatch() {
        return transaction.transactional(
                sql.query(Long.class, """
                        select m.id from message m
                        where m.created_at < $1 and not exists (
                            select 1 from ticket t where (t.open or t.updated_at >= $1)
                                and (t.id = m.ticket_id
                                    or t.resident_id = m.resident_id and m.created_at >= t.opened_at - interval '1 day'))
                        order by m.id limit $2 for update of m skip locked""", clock.instant().minus(conversations), BATCH)
                        .collectList()
                        .flatMap(ids -> ids.isEmpty()
                                ? Mono.just(0)
                                : deleteMessages(ids.toArray(Long[]::new)).thenReturn(ids.size())));
    }

    private Mono<Void> deleteMessages(Long[] ids) {
        return sql.query(Long.class, """
                        select distinct media_id from message m where id = any($1::bigint[]) and media_id is not null
                          and not exists (select 1 from message kept where kept.media_id = m.media_id and kept.id <> all($1::bigint[]))""", List.of(ids))
                .collectList()
                .delayUntil(unused -> Flux.fromIterable(stores).concatMap(store -> store.eraseMessages(ids)))
                .flatMap(media::delete);
    }
}
