package org.bandeng.community;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.DueJob;
import org.bandeng.data.ReadThroughCache;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitOfWork;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Keeps places and staff in memory. A change applies here with its commit, and on other instances after {@code
 * bandeng.job-interval}.
 *
 * <p>A transaction that has changed something reads past the cache, so it sees its own rows and nobody else does. Until it has
 * ended, each reader asks PostgreSQL about it. That needs no callback from whoever commits or rolls back.
 */
@Component
@RequiredArgsConstructor
public class DirectoryCache {

    /** It matters only while the jobs do not run. */
    private static final Duration MAX_AGE = Duration.ofMinutes(10);

    private final Sql sql;
    private final List<Map.Entry<Part, Runnable>> invalidators = new CopyOnWriteArrayList<>();
    private final Map<String, Part> changesByTransaction = new ConcurrentHashMap<>();
    private volatile Versions seen = new Versions("", "");

    /** What changes. Roles and scopes refer to places, so a change of places is one of staff too. */
    public enum Part {
        PLACES,
        STAFF
    }

    private record Versions(String places, String staff) {}

    private record OpenChange(String id, boolean own, boolean ended) {}

    /** Returns a value that is loaded once after each change. */
    <V> Mono<V> cached(Part part, Supplier<Mono<V>> loader) {
        ReadThroughCache<Part, V> cache = new ReadThroughCache<>(MAX_AGE, key -> loader.get());
        invalidators.add(Map.entry(part, () -> cache.invalidate(part)));
        return UnitOfWork.withoutFlush(Mono.defer(this::settleChanges))
                .flatMap(own ->
                        own.stream().anyMatch(changed -> affects(changed, part)) ? loader.get() : cache.get(part));
    }

    /** Announces a change. Call it in the change's transaction, or after a statement that has none. */
    public Mono<Void> changed(Part part) {
        return sql.queryFirst(String.class, "select pg_current_xact_id()::text")
                .doOnNext(id -> changesByTransaction.merge(id, part, (one, other) -> one == other ? one : Part.PLACES))
                .then(Mono.defer(this::settleChanges))
                .then();
    }

    void invalidate(Part changed) {
        invalidators.stream()
                .filter(each -> affects(changed, each.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .forEach(each -> each.getValue().run());
    }

    private static boolean affects(Part changed, Part cached) {
        return changed == Part.PLACES || cached == Part.STAFF;
    }

    /** Drops what the ended transactions have outdated, and returns what the caller's own has changed. */
    private Mono<List<Part>> settleChanges() {
        if (changesByTransaction.isEmpty()) {
            return Mono.just(List.of());
        }
        return sql.query(OpenChange.class, """
                        select id, id::xid8 is not distinct from pg_current_xact_id_if_assigned() as own,
                            pg_visible_in_snapshot(id::xid8, pg_current_snapshot()) as ended
                        from unnest($1::text[]) id""", List.copyOf(changesByTransaction.keySet()))
                .doOnNext(this::forgetIfEnded)
                .filter(OpenChange::own)
                .map(change -> changesByTransaction.getOrDefault(change.id, Part.PLACES))
                .collectList();
    }

    private void forgetIfEnded(OpenChange change) {
        Part changed = changesByTransaction.get(change.id);
        if (changed != null && change.ended && !change.own) {
            invalidate(changed);
            changesByTransaction.remove(change.id);
        }
    }

    /** Notices the changes of other instances. A row's {@code xmin} is the transaction that wrote it. */
    @DueJob
    Mono<Void> poll() {
        return Mono.defer(this::settleChanges)
                .then(sql.queryFirst(Versions.class, """
                        select (select concat(sum(hashtext(xmin::text))) from
                                (select xmin from place union all select xmin from grid
                                 union all select xmin from organisation) written) as places,
                            (select concat(sum(hashtext(version))) from (
                                select concat(s.id, ' ', s.xmin, (select followed from resident where id = s.resident_id)) as version
                                from staff s
                                union all select xmin::text from post union all select xmin::text from staff_scope
                                        union all select xmin::text from fact) written) as staff"""))
                .filter(now -> !now.equals(seen))
                .doOnNext(now -> {
                    invalidate(now.places.equals(seen.places) ? Part.STAFF : Part.PLACES);
                    seen = now;
                })
                .then();
    }
}
