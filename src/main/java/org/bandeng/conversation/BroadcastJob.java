package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.data.DueJob;
import org.bandeng.notification.Outbox;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Sends broadcasts. Each transaction writes the messages of one batch of residents and notes the last of them, so a stop of the
 * program sends nothing twice and leaves nobody out. What fails is tried again after the others, and what is new at night waits for
 * the morning.
 */
@Component
class BroadcastJob {

    private static final Logger LOG = LoggerFactory.getLogger(BroadcastJob.class);

    /** Few statements for thousands of residents, and no long transactions. */
    private static final int BATCH_SIZE = 2000;

    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

    private final DatabaseClient database;
    private final List<BroadcastSource> sources;
    private final Outbox outbox;
    private final TransactionalOperator transaction;
    private final ConversationProperties properties;
    private final Clock clock;

    BroadcastJob(
            DatabaseClient database,
            List<BroadcastSource> sources,
            Outbox outbox,
            TransactionalOperator transaction,
            ConversationProperties properties,
            Clock clock) {
        this.database = database;
        this.sources = List.copyOf(sources);
        this.outbox = outbox;
        this.transaction = transaction;
        this.properties = properties;
        this.clock = clock;
    }

    @DueJob
    Mono<Void> send() {
        return Mono.defer(() -> properties.isDay(LocalTime.now(clock)) ? claim() : Mono.empty())
                .flatMap(claimed -> transaction
                        .transactional(sendBatch(claimed))
                        .onErrorResume(problem -> {
                            LOG.warn("Broadcast {} failed, trying again later", claimed.id, problem);
                            return Mono.empty();
                        })
                        .thenReturn(claimed))
                .hasElement()
                .repeat()
                .takeWhile(found -> found)
                .then()
                .onErrorResume(problem -> {
                    LOG.warn("The broadcasts could not be read, trying again", problem);
                    return Mono.empty();
                });
    }

    /**
     * A broadcast that has not reached everybody.
     *
     * @param last the last resident whose message is written; 0: none yet
     */
    private record Claimed(long id, String subject, long subjectId, String notice, long last) {}

    /** Takes the first that is due. Until its batch is written, or a minute has passed, nobody else does. */
    private Mono<Claimed> claim() {
        Instant now = Instant.now(clock);
        return database.sql("""
                        update broadcast set again_at = :retry where id = (
                            select id from broadcast where not done and again_at <= :now order by id limit 1 for update skip locked)
                        returning id, notice, last_id, subject, subject_id""")
                .bind("now", now)
                .bind("retry", now.plus(RETRY_AFTER))
                .map(row -> new Claimed(
                        row.get("id", Long.class),
                        row.get("subject", String.class),
                        row.get("subject_id", Long.class),
                        row.get("notice", String.class),
                        row.get("last_id", Long.class)))
                .one();
    }

    private Mono<Void> sendBatch(Claimed claimed) {
        return Flux.fromIterable(sources)
                .filter(source -> source.subject().equals(claimed.subject))
                .concatMap(source -> source.load(claimed.subjectId, claimed.notice))
                .concatMap(
                        broadcast -> residents(broadcast.place(), claimed.last).flatMap(batch -> broadcast
                                .recipients()
                                .apply(batch)
                                .flatMap(recipients -> outbox.putAll(recipients, broadcast.notification()))
                                .thenReturn(batch)))
                .single(List.of())
                .flatMap(batch -> advance(claimed, batch));
    }

    private Mono<List<ResidentId>> residents(@Nullable PlaceId place, long after) {
        return database.sql("""
                        with recursive area as (
                            select id from place where id = :place
                            union all select p.id from place p join area a on p.parent_id = a.id)
                        select id from resident where id > :after and followed and erased_at is null
                          and (:place = 0 or home_id in (select id from area)) order by id limit :limit""")
                .bind("place", place == null ? 0 : place.value())
                .bind("after", after)
                .bind("limit", BATCH_SIZE)
                .mapValue(Long.class)
                .all()
                .map(ResidentId::new)
                .collectList();
    }

    /** Fails, and so rolls the batch back, if it took so long that another instance has written it meanwhile. */
    private Mono<Void> advance(Claimed claimed, List<ResidentId> batch) {
        return database.sql("""
                        update broadcast set last_id = :last, done = :done, again_at = '-infinity'
                        where id = :id and last_id = :before and not done""")
                .bind(
                        "last",
                        batch.isEmpty()
                                ? claimed.last
                                : batch.get(batch.size() - 1).value())
                .bind("done", batch.size() < BATCH_SIZE)
                .bind("id", claimed.id)
                .bind("before", claimed.last)
                .fetch()
                .rowsUpdated()
                .filter(rows -> rows > 0)
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("Another instance has sent this batch")))
                .then();
    }
}
