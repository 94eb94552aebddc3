package org.bandeng.community;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores which places each staff member may see. */
@Repository
public class ScopeRepository {

    private final Sql sql;
    private final PlaceRepository places;
    private final TransactionalOperator transaction;
    private final DirectoryCache cache;
    private final OrganisationRepository organisations;
    private final Mono<Map<StaffId, Scopes>> current;

    ScopeRepository(
            Sql sql,
            PlaceRepository places,
            TransactionalOperator transaction,
            DirectoryCache cache,
            OrganisationRepository organisations) {
        this.organisations = organisations;
        this.sql = sql;
        this.places = places;
        this.transaction = transaction;
        this.cache = cache;
        this.current = cache.cached(Part.STAFF, this::load);
    }

    /** Returns a staff member's scope, from memory. An account that another instance has just made is looked up. */
    public Mono<Scope> of(StaffId staff) {
        return loadedWith(staff)
                .mapNotNull(all -> all.get(staff))
                .flatMap(scopes -> organisations.current().map(known -> scopes.of(staff, known)))
                .defaultIfEmpty(Scope.EVERYWHERE);
    }

    /** Returns the scopes of all staff. That of the given member is there even if the account is new. */
    public Mono<Map<StaffId, Scope>> allWith(StaffId staff) {
        return loadedWith(staff)
                .zipWhen(
                        _ -> organisations.current(),
                        (all, known) -> all.entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        each -> each.getValue().of(each.getKey(), known))));
    }

    private Mono<Map<StaffId, Scopes>> loadedWith(StaffId staff) {
        return current.filter(all -> all.containsKey(staff)).switchIfEmpty(Mono.defer(this::load));
    }

    /** Which of the two holds depends on a setting, which may change while they are cached. */
    private record Scopes(Scope ofAccount, Scope inFirm) {
        Scope of(StaffId staff, Organisations known) {
            return known.firmOf(staff).isPresent() ? inFirm : ofAccount;
        }
    }

    private Mono<Map<StaffId, Scopes>> load() {
        return loadAreas()
                .collect(Collectors.groupingBy(StaffPart::staff))
                .flatMap(areas -> places.directory().zipWhen(any -> organisations.current(), (directory, known) -> {
                    FirmScopes firms = new FirmScopes(directory, known);
                    return areas.values().stream()
                            .collect(Collectors.toMap(
                                    rows -> rows.get(0).staff, rows -> scopes(rows, directory, known, firms)));
                }));
    }

    /** No employer restricts an administrator, so that some account can always see a ticket. */
    private static Scopes scopes(
            List<StaffPart> rows, PlaceDirectory directory, Organisations known, FirmScopes firms) {
        Scope own = scope(rows.stream().map(StaffPart::part).toList(), directory);
        return new Scopes(
                own,
                known.recordedEmployerOf(rows.get(0).staff)
                        .filter(any -> !rows.get(0).admin)
                        .map(employer -> firms.narrowed(own, employer))
                        .orElse(own));
    }

    /** A place id or a grid id; the other is 0. Both are 0 for the whole community. */
    private record Area(long place, long grid) {}

    private record StaffPart(StaffId staff, Area part, boolean admin) {}

    private Flux<StaffPart> loadAreas() {
        return sql.query(StaffPart.class, """
                select s.id as staff_id, coalesce(a.place_id, 0) as place, coalesce(a.grid_id, 0) as grid, s.role = 'admin' as admin
                from staff s left join staff_scope a on a.staff_id = s.id""");
    }

    private static Scope scope(List<Area> parts, PlaceDirectory directory) {
        if (parts.contains(new Area(0, 0))) {
            return Scope.EVERYWHERE;
        }
        List<Place> outer = parts.stream()
                .flatMap(part -> directory.place(new PlaceId(part.place)).stream())
                .toList();
        Set<GridId> grids = parts.stream().map(part -> new GridId(part.grid)).collect(Collectors.toSet());
        return Scope.of(directory.idsOf(place -> outer.stream().anyMatch(each -> directory.isWithin(place, each))
                || directory.gridsOf(place).stream().anyMatch(grid -> grids.contains(grid.id()))));
    }

    /** Returns the full names of the areas that each staff member may see. Members missing from the map see everything. */
    public Mono<Map<StaffId, List<String>>> names() {
        return sql.query(
                        StaffPart.class,
                        "select staff_id, coalesce(place_id, 0) as place, coalesce(grid_id, 0) as grid, false as admin from staff_scope")
                .collectList()
                .zipWith(places.directory(), (areas, directory) -> {
                    Map<StaffId, List<String>> names = new HashMap<>();
                    areas.forEach(each -> name(each.part, directory)
                            .ifPresent(name -> names.computeIfAbsent(each.staff, key -> new ArrayList<>())
                                    .add(name)));
                    return names;
                });
    }

    private static Optional<String> name(Area part, PlaceDirectory directory) {
        return directory
                .place(new PlaceId(part.place))
                .map(Place::fullName)
                .or(() -> directory.grid(new GridId(part.grid)).map(Grid::fullName));
    }

    /** Returns the names that match neither a place nor a grid. */
    public Mono<List<String>> unknownNames(List<String> names) {
        return places.directory()
                .zipWhen(
                        any -> organisations.current(),
                        (directory, known) -> names.stream()
                                .filter(name ->
                                        findAreas(name, directory, known).isEmpty())
                                .toList());
    }

    /**
     * Replaces a staff member's scope.
     *
     * @param names full names of places or grids, or names of organisations; empty for the whole community
     * @return the unknown names; if there are any, nothing was changed
     */
    public Mono<List<String>> restrictTo(StaffId staff, List<String> names) {
        return places.directory()
                .flatMap(directory -> organisations.current().flatMap(known -> {
                    List<String> unknown = names.stream()
                            .filter(name -> findAreas(name, directory, known).isEmpty())
                            .toList();
                    List<Area> parts = names.stream()
                            .flatMap(name -> findAreas(name, directory, known).stream())
                            .toList();
                    return unknown.isEmpty() ? replace(staff, parts).thenReturn(unknown) : Mono.just(unknown);
                }));
    }

    /** An organisation's name stands for the compounds that it has now. */
    private static List<Area> findAreas(String name, PlaceDirectory directory, Organisations known) {
        return findArea(name, directory)
                .map(List::of)
                .orElseGet(() -> known.named(name).stream()
                        .flatMap(organisation -> known.compoundsOf(organisation, directory).stream())
                        .map(compound -> new Area(compound.id().value(), 0))
                        .toList());
    }

    private static Optional<Area> findArea(String name, PlaceDirectory directory) {
        // The form of an account lists its retired areas, too. Without them it would see the whole community.
        Optional<Area> place = Stream.concat(
                        directory.places().stream(), directory.former().retired().values().stream())
                .filter(each -> each.fullName().equals(name))
                .findFirst()
                .map(each -> new Area(each.id().value(), 0));
        return place.or(() -> directory.grids().stream()
                .filter(each -> each.fullName().equals(name))
                .findFirst()
                .map(each -> new Area(0, each.id().value())));
    }

    private Mono<Void> replace(StaffId staff, List<Area> parts) {
        return transaction
                .transactional(sql.execute("delete from staff_scope where staff_id = $1", staff)
                        .thenMany(Flux.fromIterable(parts)
                                .concatMap(part -> sql.execute("""
                                        insert into staff_scope (staff_id, place_id, grid_id)
                                        values ($1, nullif($2, 0), nullif($3, 0)) on conflict do nothing""", staff, part.place, part.grid)))
                        .then())
                .then(cache.changed(Part.STAFF));
    }
}
