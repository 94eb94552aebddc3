package org.bandeng.privacy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.media.Media;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Forgets conversations that nobody needs any more (个人信息保护法, Article 19: as short as the purpose allows): messages, pictures,
 * voices and videos that are older than an office wants to keep them. Nothing of a ticket that is still open or was changed since,
 * and nothing that its resident said from the day before it on, is forgotten. What was done, where and when stays in the ticket's
 * own history.
 */
@Component
public class Retention {

    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

    /** At once; between two of them others get at the tables. */
    private static final int BATCH = 500;

    private final Sql sql;
    private final Media media;
    private final TransactionalOperator transaction;
    private final Clock clock;
    private final Duration conversations;
    private final List<PersonalDataStore> stores;

    Retention(
            Sql sql,
            Media media,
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

    /** For how long conversations are kept; zero: for ever. */
    public Duration conversations() {
        return conversations;
    }

    /** The time of the oldest message that there is; empty: there is none. */
    public Mono<Instant> oldest() {
        return sql.queryFirst(Instant.class, "select created_at from message order by id limit 1");
    }

    /** Forgets what is old. */
    @Scheduled(fixedDelay = 6, initialDelay = 1, timeUnit = java.util.concurrent.TimeUnit.HOURS)
    Mono<Void> forgetOld() {
        return conversations.isZero()
                ? Mono.empty()
                : Mono.defer(this::batch)
                        .repeat()
                        .takeUntil(forgotten -> forgotten < BATCH)
                        .reduce(Integer::sum)
                        .filter(forgotten -> forgotten > 0)
                        .doOnNext(forgotten -> LOG.info("{} old messages are forgotten", forgotten))
                        .then(Flux.fromIterable(stores)
                                .concatMap(store -> store.expire(clock.instant().minus(conversations)))
                                .then())
                        .onErrorResume(problem -> {
                            LOG.warn("Old messages could not be forgotten yet, trying again", problem);
                            return Mono.empty();
                        });
    }

    private Mono<Integer> batch() {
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
                                : forget(ids.toArray(Long[]::new)).thenReturn(ids.size())));
    }

    private Mono<Void> forget(Long[] ids) {
        return sql.query(
                        Long.class,
                        "select distinct media_id from message where id = any($1::bigint[]) and media_id is not null",
                        List.of(ids))
                .collectList()
                .delayUntil(used -> Flux.fromIterable(stores).concatMap(store -> store.eraseMessages(ids)))
                .flatMap(media::deleteUnused);
    }
}
