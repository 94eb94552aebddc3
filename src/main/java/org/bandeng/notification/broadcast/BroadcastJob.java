package org.bandeng.notification.broadcast;

import java.time.Clock;
import java.time.LocalTime;
import java.util.List;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.PlaceListener;
import org.bandeng.community.ResidentId;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.notification.Notification;
import org.bandeng.notification.Outbox;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends broadcasts. Each transaction writes the messages for one batch of residents and records the last of them, so a restart
 * neither repeats nor skips anybody. A failed broadcast is retried after the others. Broadcasts created at night wait until
 * morning.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class BroadcastJob implements PlaceListener {

    /** Needs few statements for thousands of residents, yet keeps transactions short. */
    private static final int BATCH_SIZE = 2000;

    private final Sql sql;
    private final Outbox outbox;
    private final JsonMapper json;
    private final TransactionalOperator transaction;
    private final BroadcastHours hours;
    private final Clock clock;

    /**
     * A queued broadcast.
     *
     * @param lastId the last resident whose message was written; 0 if none yet
     */
    private record Broadcast(
            long id,
            @Nullable Long placeId,
            List<Long> firstIds,
            List<Long> alsoIds,
            List<Long> exceptIds,
            String notification,
            long lastId) {}

    @DueJob
    public Mono<Void> send() {
        return Mono.defer(() -> hours.allowsBroadcastAt(LocalTime.now(clock)) ? claim() : Mono.empty())
                .delayUntil(broadcast -> sendBatch(broadcast)
                        .as(transaction::transactional)
                        .doOnError(
                                problem -> log.warn("Broadcast {} failed, trying again later", broadcast.id, problem))
                        .onErrorComplete())
                .hasElement()
                .repeat()
                .takeWhile(found -> found)
                .then();
    }
    /** Claims the first due broadcast until its batch is written or a minute has passed. */
    private Mono<Broadcast> claim() {
        return sql.queryFirst(Broadcast.class, """
                update broadcast set again_at = $1 + interval '1 minute'
                where id = (select id from broadcast where again_at <= $1 order by id limit 1 for update skip locked)
                returning *""", clock.instant());
    }

    private Mono<Void> sendBatch(Broadcast broadcast) {
        List<ResidentId> first = broadcast.lastId == 0
                ? broadcast.firstIds.stream().map(ResidentId::new).toList()
                : List.of();
        return nextBatch(broadcast)
                .filterWhen(batch -> advance(broadcast, batch).hasElement())
                .flatMap(batch -> put(broadcast, first, false).then(put(broadcast, batch, true)));
    }

    private Mono<Void> put(Broadcast broadcast, List<ResidentId> residents, boolean bystanders) {
        return residents.isEmpty()
                ? Mono.empty()
                : outbox.putAll(residents, json.readValue(broadcast.notification, Notification.class), bystanders);
    }

    private Mono<List<ResidentId>> nextBatch(Broadcast broadcast) {
        return sql.query(
                        ResidentId.class,
                        """
                select id from resident where id > $1 and id <> all($2::bigint[] || $6::bigint[]) and followed and erased_at is null
                    and ($3::bigint is null or home_id in (select places_within($3)) or id = any($5::bigint[]))
                order by id limit $4""",
                        broadcast.lastId,
                        broadcast.firstIds,
                        broadcast.placeId,
                        BATCH_SIZE,
                        broadcast.alsoIds,
                        broadcast.exceptIds)
                .collectList();
    }
    /** Records the progress. Returns empty if another instance has written the batch or the broadcast was withdrawn. */
    private Mono<Long> advance(Broadcast broadcast, List<ResidentId> batch) {
        return batch.size() < BATCH_SIZE
                ? sql.queryFirst(
                        Long.class,
                        "delete from broadcast where id = $1 and last_id = $2 returning id",
                        broadcast.id,
                        broadcast.lastId)
                : sql.queryFirst(
                        Long.class,
                        "update broadcast set last_id = $3, again_at = '-infinity' where id = $1 and last_id = $2 returning id",
                        broadcast.id,
                        broadcast.lastId,
                        batch.get(BATCH_SIZE - 1));
    }

    @Override
    public Mono<Void> placesMoved(Moves moves) {
        return sql.execute(
                "update broadcast set place_id = new_id from" + Moves.TABLE + "where place_id = old_id",
                moves.merges().parameters());
    }
}
