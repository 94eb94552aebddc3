package org.bandeng.community;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.importer.PeopleFile;
import org.bandeng.data.ReadThroughCache;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores area roles and reads them through a short-lived cache. */
@Repository
@RequiredArgsConstructor
public class AreaRoleRepository {

    /** The longest time until a change on another instance becomes visible here. */
    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    private static final String ALL = "all";

    private final Sql sql;
    private final ReadThroughCache<String, RoleAssignments> cache = new ReadThroughCache<>(MAX_AGE, key -> load());

    /** Returns the area roles of all active staff. The result is at most ten seconds old. */
    public Mono<RoleAssignments> assignments() {
        return cache.get(ALL);
    }

    /** Invalidates the cache on subscription. */
    public Mono<Void> refresh() {
        return Mono.fromRunnable(this::invalidateCache);
    }

    /** Invalidates the cache. */
    public void invalidateCache() {
        cache.invalidate(ALL);
    }

    /** Returns the area roles of active staff as rows of a people file. */
    public Flux<PeopleFile.Row> exportRows() {
        return sql.query(PeopleFile.Row.class, """
                        with recursive place_name as (
                            select id, name as full_name from place where parent_id is null
                            union all
                            select p.id, n.full_name || p.name from place p join place_name n on n.id = p.parent_id),
                        grid_name as (
                            select id, name as full_name from grid where parent_id is null
                            union all
                            select g.id, n.full_name || $1 || g.name from grid g join grid_name n on n.id = g.parent_id)
                        select coalesce(s.code, s.username, s.name) as code, s.name, p.role,
                            coalesce(pn.full_name, gn.full_name, '') as scope, p.rank, p.duty
                        from post p join staff s on s.id = p.staff_id
                            left join place_name pn on pn.id = p.place_id left join grid_name gn on gn.id = p.grid_id
                        where s.left_at is null order by s.id, p.id""", Grid.SEPARATOR);
    }

    /** Replaces the area roles of each person in the rows. Other people keep their roles. */
    public Mono<Void> save(List<PeopleFile.Row> rows, PlaceDirectory directory) {
        Map<String, PlaceId> places = new HashMap<>();
        directory.places().forEach(place -> places.put(place.fullName(), place.id()));
        Map<String, GridId> grids = new HashMap<>();
        directory.grids().forEach(grid -> grids.put(grid.fullName(), grid.id()));
        Map<String, List<PeopleFile.Row>> byPerson = new LinkedHashMap<>();
        rows.forEach(row ->
                byPerson.computeIfAbsent(row.code(), code -> new ArrayList<>()).add(row));
        return Flux.fromIterable(byPerson.values())
                .concatMap(own -> upsertStaff(own.get(0)).flatMap(id -> deleteOtherRoles(id, own, places, grids)
                        .thenMany(Flux.fromIterable(own).concatMap(row -> add(id, row, places, grids)))
                        .then()))
                .then()
                .doFinally(end -> invalidateCache());
    }

    /** Updates or inserts a staff member. An old file must not reactivate a member who has left. */
    private Mono<Long> upsertStaff(PeopleFile.Row row) {
        return sql.queryFirst(Long.class, """
                        update staff set name = $1, code = coalesce(code, $2) where id = (
                            select id from staff where code = $2 or username = $2
                            order by code is not distinct from $2 desc, id limit 1)
                        returning id""", row.name(), row.code())
                .switchIfEmpty(sql.queryFirst(
                        Long.class,
                        "insert into staff (name, role, code) values ($1, 'steward', $2) returning id",
                        row.name(),
                        row.code()));
    }

    private Mono<Void> deleteOtherRoles(
            long staff, List<PeopleFile.Row> keep, Map<String, PlaceId> places, Map<String, GridId> grids) {
        Object[] kept = keep.stream().map(row -> key(row, places, grids)).toArray();
        return sql.execute("""
                        delete from post where staff_id = $1
                          and concat_ws('|', role, coalesce(place_id, 0), coalesce(grid_id, 0)) <> all($2)""", staff, Arrays.copyOf(kept, kept.length, String[].class));
    }

    private static String key(PeopleFile.Row row, Map<String, PlaceId> places, Map<String, GridId> grids) {
        PlaceId place = places.get(row.scope());
        GridId grid = grids.get(row.scope());
        return "%s|%d|%d".formatted(row.role(), place == null ? 0 : place.value(), grid == null ? 0 : grid.value());
    }

    private Mono<Void> add(long staff, PeopleFile.Row row, Map<String, PlaceId> places, Map<String, GridId> grids) {
        PlaceId place = places.get(row.scope());
        GridId grid = place == null ? grids.get(row.scope()) : null;
        return sql.execute(
                """
                        insert into post (staff_id, role, place_id, grid_id, rank, duty)
                        values (:staff, :role, nullif(:place, 0), nullif(:grid, 0), :rank, :duty)
                        on conflict (staff_id, role, place_id, grid_id) do update set rank = excluded.rank, duty = excluded.duty""",
                new SqlParameters()
                        .with("staff", staff)
                        .with("role", row.role())
                        .with("place", place == null ? 0L : place.value())
                        .with("grid", grid == null ? 0L : grid.value())
                        .with("rank", row.rank())
                        .with("duty", row.duty()));
    }

    private Mono<RoleAssignments> load() {
        return sql.query(Row.class, """
                        select s.id, coalesce(s.username, '') as username, s.name, s.role, r.id as we_chat, p.role as post, p.place_id, p.grid_id, p.rank, p.duty
                        from post p join staff s on s.id = p.staff_id left join resident r on r.id = s.resident_id and r.followed
                        where s.left_at is null order by p.id""").map(Row::toRole).collectList().map(RoleAssignments::new);
    }

    private record Row(
            StaffMember holder,
            String post,
            @Nullable PlaceId place,
            @Nullable GridId grid,
            int rank,
            String duty) {
        AreaRole toRole() {
            return new AreaRole(
                    holder,
                    post,
                    place,
                    grid,
                    rank,
                    BusinessCalendar.parseDutyHours(duty).orElseGet(BusinessCalendar::alwaysOpen));
        }
    }
}
