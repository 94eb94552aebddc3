package org.bandeng.community.household;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.time.Duration;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Scope;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Keeps the whole register in memory while staff search it, because reading and decrypting a town's takes a second. Each reader
 * first asks PostgreSQL whether a row has changed, so nobody sees an outdated one. It is not for use inside a transaction.
 */
@Component
@RequiredArgsConstructor
class RegisterCache {
    private static final Duration MAX_IDLE = Duration.ofMinutes(30);

    /** A row's {@code xmin} is the transaction that wrote it. */
    private static final String VERSION = """
            select concat(sum(hashtext(xmin::text) * written)) from (
                select xmin, count(*) as written from flat group by xmin
                union all select xmin, count(*) from flat_occupant group by xmin) transactions""";

    private final Sql sql;
    private final FlatRepository flats;
    private final OccupantRepository occupants;
    private final Cache<String, Mono<Households>> byVersion = Caffeine.newBuilder()
            .expireAfterAccess(MAX_IDLE)
            .scheduler(Scheduler.systemScheduler())
            .build();

    /** Returns all households, without the residents who say that they live there. */
    Mono<Households> current() {
        return sql.queryFirst(String.class, VERSION).flatMap(version -> {
            // Readers share one load, and only one version is kept, because the heap has no room for several.
            byVersion.asMap().keySet().removeIf(other -> !other.equals(version));
            return byVersion.get(version, _ -> load().cacheInvalidateIf(_ -> false));
        });
    }

    private Mono<Households> load() {
        return flats.within(Scope.EVERYWHERE)
                .collectList()
                .zipWhen(
                        _ -> occupants.within(Scope.EVERYWHERE).collectList(),
                        (listed, entries) -> new Households(listed, entries, List.of(), text -> text));
    }
}
