package org.bandeng.directory.importer;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.DirectoryCache;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.Grid;
import org.bandeng.community.Organisation;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Saves rows of places and people inside the caller's transaction, which must have {@link #lock locked} the directory. The
 * number of statements depends only on the number of organisations.
 */
@Repository
@RequiredArgsConstructor
class DirectoryWriter {

    private static final List<Grid.Kind> GRID_KINDS = List.of(Grid.Kind.BRANCH, Grid.Kind.GRID, Grid.Kind.MICRO_GRID);

    private final Sql sql;
    private final DirectoryCache cache;
    private final StaffContacts contacts;
    private final OrganisationRepository organisations;

    private record Stored(long id, long parent, String name) {}

    private record Area(long id, String fullName) {}

    private record Staff(
            long id, @Nullable String code, @Nullable String username) {}

    /** Keeps other changes of the directory out until the transaction ends. Readers and new tickets do not wait. */
    Mono<Void> lock() {
        return sql.execute("lock table place in share row exclusive mode").then(cache.changed(Part.PLACES));
    }

    /** Returns the ids of the rows' communities and employers by their names. A place's new office is added with the place. */
    Mono<Map<String, OrganisationId>> saveOrganisations(DirectoryRows rows, Map<String, Organisation.Kind> added) {
        return Flux.fromIterable(rows.places())
                .map(DirectoryFile.Row::community)
                .concatWith(Flux.fromIterable(rows.people()).map(PeopleFile.Row::employer))
                .filter(name -> !name.isEmpty())
                .distinct()
                .concatMap(name -> organisations
                        .findOrAdd(name, added.getOrDefault(name, Organisation.Kind.COMPANY))
                        .map(id -> Map.entry(name, id)))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** Inserts or updates the places in the rows, and inserts those around them. Other places remain unchanged. */
    Mono<Void> savePlaces(List<DirectoryFile.Row> rows, Map<String, OrganisationId> communities) {
        Map<List<String>, Enum<?>> grids = new LinkedHashMap<>();
        Map<List<String>, Enum<?>> places = new LinkedHashMap<>();
        for (DirectoryFile.Row row : rows) {
            for (int depth = 0; depth < row.grid().size(); depth++) {
                grids.put(row.grid().subList(0, depth + 1), GRID_KINDS.get(depth));
            }
            for (int depth = 0; depth < row.path().size(); depth++) {
                places.put(row.path().subList(0, depth + 1), row.kinds().get(depth));
            }
        }
        return rows.isEmpty()
                ? Mono.empty()
                : saveTree("grid", grids)
                        .flatMap(gridIds -> saveTree("place", places).delayUntil(ids -> saveValues(rows, ids, gridIds)))
                        .flatMap(ids -> organisations.saveCommunities(links(
                                rows,
                                row -> new PlaceId(ids.getOrDefault(row.path(), 0L)),
                                DirectoryFile.Row::community,
                                communities)));
    }

    /** Returns the organisation of each place or person whose rows name one. */
    private static <R, K> Map<K, OrganisationId> links(
            List<R> rows, Function<R, K> key, Function<R, String> name, Map<String, OrganisationId> ids) {
        Map<K, OrganisationId> links = new HashMap<>();
        rows.forEach(
                row -> Optional.ofNullable(ids.get(name.apply(row))).ifPresent(id -> links.put(key.apply(row), id)));
        return links;
    }

    /** Returns the id of each path. The ids are drawn first, so that new rows keep the file's order and know their parents. */
    private Mono<Map<List<String>, Long>> saveTree(String table, Map<List<String>, Enum<?>> kinds) {
        List<List<String>> paths = List.copyOf(kinds.keySet());
        return sql.query(Stored.class, "select id, coalesce(parent_id, 0) as parent, name from " + table)
                .collectMap(row -> row.parent + "/" + row.name, Stored::id)
                .map(stored -> idsOf(paths, stored))
                .delayUntil(ids -> drawIds(table, paths, ids))
                .delayUntil(ids -> sql.execute(
                        """
                        insert into %1$s (id, parent_id, kind, name) overriding system value
                        select id, nullif(parent, 0), kind, name
                        from unnest($1::text[]::bigint[], $2::text[]::bigint[], $3::text[], $4::text[]) r (id, parent, kind, name)
                        on conflict (id) do update set kind = excluded.kind where %1$s.kind <> excluded.kind""".formatted(table),
                        column(paths, path -> ids.getOrDefault(path, 0L)),
                        column(paths, path -> ids.getOrDefault(parentOf(path), 0L)),
                        kinds.values(),
                        column(paths, DirectoryWriter::nameOf)));
    }

    private static Map<List<String>, Long> idsOf(List<List<String>> paths, Map<String, Long> stored) {
        Map<List<String>, Long> ids = new HashMap<>(Map.of(List.of(), 0L));
        for (List<String> path : paths) {
            Long id = stored.get(ids.get(parentOf(path)) + "/" + nameOf(path));
            if (id != null) {
                ids.put(path, id);
            }
        }
        return ids;
    }

    private <K> Mono<Void> drawIds(String table, Collection<K> keys, Map<K, Long> ids) {
        List<K> missing = keys.stream().filter(key -> !ids.containsKey(key)).toList();
        return sql.query(
                        Long.class,
                        "select nextval(pg_get_serial_sequence($1, 'id')) from generate_series(1, $2)",
                        table,
                        missing.size())
                .index((index, id) -> Map.entry(missing.get(index.intValue()), id))
                .doOnNext(drawn -> ids.put(drawn.getKey(), drawn.getValue()))
                .then();
    }

    private Mono<Void> saveValues(
            List<DirectoryFile.Row> rows, Map<List<String>, Long> ids, Map<List<String>, Long> gridIds) {
        return sql.execute(
                """
                update place p set (aliases, office, longitude, latitude, grid_id) = (r.aliases, r.office, r.longitude, r.latitude, r.grid)
                from (select id, string_to_array(aliases, '|') as aliases, nullif(office, '') as office, nullif(grid, 0) as grid,
                        nullif(longitude, '')::float8 as longitude, nullif(latitude, '')::float8 as latitude
                    from unnest($1::text[]::bigint[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[]::bigint[])
                        u (id, aliases, office, longitude, latitude, grid)) r
                where p.id = r.id and (p.aliases, p.office, p.longitude, p.latitude, p.grid_id)
                    is distinct from (r.aliases, r.office, r.longitude, r.latitude, r.grid)""",
                column(rows, row -> ids.getOrDefault(row.path(), 0L)),
                column(rows, row -> String.join("|", row.aliases())),
                column(rows, DirectoryFile.Row::office),
                column(rows, row -> row.position() == null ? "" : row.position().longitude()),
                column(rows, row -> row.position() == null ? "" : row.position().latitude()),
                column(rows, row -> gridIds.getOrDefault(row.grid(), 0L)));
    }

    /** Replaces the area roles of each person in the rows. Other people keep theirs, and nobody who has left comes back. */
    Mono<Void> savePeople(List<PeopleFile.Row> rows, Map<String, OrganisationId> employers) {
        Map<String, String> names = new LinkedHashMap<>();
        rows.forEach(row -> names.putIfAbsent(row.code(), row.name()));
        return releaseCodes(names.keySet())
                .then(staffIds())
                .delayUntil(ids -> findAccounts(names, ids))
                .delayUntil(ids -> drawIds("staff", names.keySet(), ids))
                .delayUntil(ids -> saveStaff(names, ids))
                .delayUntil(ids -> organisations.saveEmployers(links(
                        rows,
                        row -> new StaffId(ids.getOrDefault(row.code(), 0L)),
                        PeopleFile.Row::employer,
                        employers)))
                .delayUntil(ids -> contacts.savePhones(rows.stream()
                        .filter(row -> !row.phone().isEmpty())
                        .collect(Collectors.toMap(
                                row -> new StaffId(ids.getOrDefault(row.code(), 0L)),
                                PeopleFile.Row::phone,
                                (first, later) -> first))))
                .flatMap(ids -> areaIds("place", "", "not (retired or merged)")
                        .zipWhen(any -> areaIds("grid", Grid.SEPARATOR, "true"))
                        .flatMap(areas -> savePosts(rows, ids, areas.getT1(), areas.getT2())));
    }

    /** Returns the codes of those who have left. Only the page of staff brings them back. */
    Mono<Set<String>> codesOfFormerStaff() {
        return sql.query(
                        String.class,
                        "select coalesce(code, username) from staff where left_at is not null and coalesce(code, username) is not null")
                .collect(Collectors.toSet());
    }

    /** Frees these codes for newcomers. Whoever left with one gets another, and can still be brought back. */
    Mono<Void> releaseCodes(Set<String> codes) {
        return sql.execute("""
                update staff set code = coalesce(code, username) || '#' || id
                where left_at is not null and coalesce(code, username) = any($1::text[])""", codes);
    }

    /** A file names a person by their code, or else by their login name. */
    private Mono<Map<String, Long>> staffIds() {
        return sql.query(Staff.class, "select id, code, username from staff where left_at is null")
                .collectList()
                .map(all -> {
                    Map<String, Long> ids = new HashMap<>();
                    all.forEach(
                            staff -> Optional.ofNullable(staff.username).ifPresent(name -> ids.put(name, staff.id)));
                    all.forEach(staff -> Optional.ofNullable(staff.code).ifPresent(code -> ids.put(code, staff.id)));
                    return ids;
                });
    }

    /** Somebody who got their login before the first import is the same person, unless there are namesakes. */
    private Mono<Void> findAccounts(Map<String, String> names, Map<String, Long> ids) {
        Map<String, List<String>> codesByName = names.entrySet().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        return sql.query(Account.class, """
                        select min(id) as id, name from staff s where left_at is null group by name
                        having count(*) = 1 and bool_and(code is null and username is not null and not exists (select from post where staff_id = s.id))""")
                .doOnNext(account -> Optional.ofNullable(codesByName.get(account.name))
                        .filter(codes -> codes.size() == 1)
                        .ifPresent(codes -> ids.putIfAbsent(codes.get(0), account.id)))
                .then();
    }

    private record Account(long id, String name) {}

    private Mono<Void> saveStaff(Map<String, String> names, Map<String, Long> ids) {
        return sql.execute(
                """
                insert into staff (id, name, role, code) overriding system value
                select distinct on (id) id, name, 'steward', code
                from unnest($1::text[]::bigint[], $2::text[], $3::text[]) r (id, name, code)
                on conflict (id) do update set name = excluded.name, code = coalesce(staff.code, excluded.code)""", column(names.keySet(), code -> ids.getOrDefault(code, 0L)), names.values(), names.keySet());
    }

    /** Returns the ids of places or grids by their full names, and 0 for the whole community. */
    private Mono<Map<String, Long>> areaIds(String table, String separator, String inUse) {
        return sql.query(Area.class, """
                        with recursive named as (
                          select id, name as full_name from %1$s where parent_id is null and %2$s
                          union all select t.id, n.full_name || $1 || t.name from %1$s t join named n on n.id = t.parent_id where %2$s)
                        select id, full_name from named union all select 0, '' order by id""".formatted(table, inUse), separator).collectMap(Area::fullName, Area::id);
    }

    private Mono<Void> savePosts(
            List<PeopleFile.Row> rows, Map<String, Long> staff, Map<String, Long> places, Map<String, Long> grids) {
        return sql.execute(
                """
                with given as (
                    select distinct on (staff, role, place, grid) * from unnest(
                        $1::text[]::bigint[], $2::text[], $3::text[]::bigint[], $4::text[]::bigint[], $5::text[]::int[], $6::text[])
                        with ordinality r (staff, role, place, grid, rank, duty, line)
                    order by staff, role, place, grid, line desc),
                dropped as (
                    delete from post where (staff_id, role, coalesce(place_id, 0), coalesce(grid_id, 0)) in (
                        select staff_id, role, coalesce(place_id, 0), coalesce(grid_id, 0) from post
                        where staff_id = any($1::text[]::bigint[])
                        except select staff, role, place, grid from given))
                insert into post (staff_id, role, place_id, grid_id, rank, duty)
                select staff, role, nullif(place, 0), nullif(grid, 0), rank, duty from given order by line
                on conflict (staff_id, role, place_id, grid_id) do update set rank = excluded.rank, duty = excluded.duty""",
                column(rows, row -> staff.getOrDefault(row.code(), 0L)),
                column(rows, PeopleFile.Row::role),
                column(rows, row -> places.getOrDefault(row.scope(), 0L)),
                // A scope that is neither must fail here. Without a place and a grid, it would mean everywhere.
                column(
                        rows,
                        row -> places.containsKey(row.scope()) ? 0L : Objects.requireNonNull(grids.get(row.scope()))),
                column(rows, PeopleFile.Row::rank),
                column(rows, PeopleFile.Row::duty));
    }

    private static <T> List<Object> column(Collection<T> rows, Function<T, Object> cell) {
        return rows.stream().map(cell).toList();
    }

    private static List<String> parentOf(List<String> path) {
        return path.subList(0, path.size() - 1);
    }

    private static String nameOf(List<String> path) {
        return path.get(path.size() - 1);
    }
}
