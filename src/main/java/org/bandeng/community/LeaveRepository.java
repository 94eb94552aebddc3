package org.bandeng.community;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores until when staff are away, and reads it from memory. */
@Repository
public class LeaveRepository {

    private final Sql sql;
    private final DirectoryCache cache;
    private final Clock clock;
    private final Mono<Leaves> current;

    LeaveRepository(Sql sql, DirectoryCache cache, Clock clock) {
        this.sql = sql;
        this.cache = cache;
        this.clock = clock;
        this.current = cache.cached(
                Part.STAFF,
                () -> sql.query(
                                Row.class,
                                "select id, away_until from staff where away_until is not null and left_at is null")
                        .collectMap(Row::id, row -> LocalDate.ofInstant(row.awayUntil, clock.getZone()))
                        .map(Leaves::new));
    }

    private record Row(StaffId id, Instant awayUntil) {}

    public Mono<Leaves> all() {
        return current;
    }

    /** Returns the day on which somebody is back; empty unless they are away now. */
    public Mono<LocalDate> backOn(StaffId id) {
        return current.flatMap(leaves -> Mono.justOrEmpty(leaves.backOn(id, LocalDate.now(clock))));
    }

    /** Asks the database, because another instance may have saved the leave a moment ago. */
    public Mono<Boolean> isAwayUncached(StaffId id) {
        return sql.queryFirst(
                Boolean.class,
                "select exists (select 1 from staff where id = $1 and away_until > $2)",
                id,
                clock.instant());
    }

    /** Stores the day of return. Null ends the leave. */
    public Mono<Void> save(StaffId id, @Nullable LocalDate back) {
        Instant until = back == null ? null : back.atStartOfDay(clock.getZone()).toInstant();
        return sql.execute("update staff set away_until = $1::timestamptz where id = $2", until, id)
                .then(cache.changed(Part.STAFF));
    }
}
