package org.bandeng.community;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores the community's places and reads them from memory. */
@Repository
public class PlaceRepository {

    private final Sql sql;
    private final DirectoryCache cache;
    private final Mono<PlaceDirectory> current;
    private volatile @Nullable PlaceDirectory lastSeen;

    PlaceRepository(Sql sql, DirectoryCache cache) {
        this.sql = sql;
        this.cache = cache;
        this.current = cache.cached(Part.PLACES, this::load).doOnNext(directory -> lastSeen = directory);
    }

    /** Returns all places. */
    public Mono<PlaceDirectory> directory() {
        return current;
    }

    /** Returns the places as somebody has last read them, without asking the database; empty if nobody has yet. */
    public Optional<PlaceDirectory> lastSeen() {
        return Optional.ofNullable(lastSeen);
    }

    /** Returns all places, with what another instance has changed a moment ago. */
    public Mono<PlaceDirectory> latest() {
        return cache.poll().then(current);
    }

    /** Loads all places, bypassing the cache. */
    public Mono<PlaceDirectory> loadUncached() {
        return load();
    }

    /** Invalidates the cache. */
    public void invalidateCache() {
        cache.invalidate(Part.PLACES);
    }

    /** All places, and the same as file rows, without values inherited from enclosing places. */
    public record Export(PlaceDirectory directory, List<DirectoryFile.Row> rows) {}

    /** Loads all places, bypassing the cache. */
    public Mono<Export> export(Organisations organisations) {
        return grids().collectList().zipWhen(grids -> loadStoredPlaces().collectList(), (grids, stored) -> {
            PlaceDirectory directory = directory(stored, grids);
            Map<Long, StoredPlace> byId = new HashMap<>();
            stored.forEach(row -> byId.put(row.id, row));
            return new Export(
                    directory,
                    directory.places().stream()
                            .map(place -> row(
                                    place,
                                    directory,
                                    organisations,
                                    Objects.requireNonNull(byId.get(place.id().value()))))
                            .toList());
        });
    }

    private static DirectoryFile.Row row(
            Place place, PlaceDirectory directory, Organisations organisations, StoredPlace own) {
        List<Place> path = new ArrayList<>(directory.selfAndAncestors(place));
        Collections.reverse(path);
        List<String> grid = own.grid == null
                ? List.of()
                : directory
                        .grid(new GridId(own.grid))
                        .map(part -> List.of(part.fullName().split(Grid.SEPARATOR, -1)))
                        .orElse(List.of());
        return new DirectoryFile.Row(
                path.stream().map(Place::name).toList(),
                path.stream().map(Place::kind).toList(),
                place.aliases(),
                place.position(),
                grid,
                Objects.requireNonNullElse(own.office, ""),
                organisations
                        .communityAt(place.parent() == null ? place : null, directory)
                        .map(Organisation::name)
                        .orElse(""));
    }

    private Mono<PlaceDirectory> load() {
        return grids().collectList().flatMap(this::load);
    }

    private Flux<Grid> grids() {
        return sql.query(Grid.class, """
                        with recursive named as (
                            select id, parent_id, kind, name, name as full_name from grid where parent_id is null
                            union all
                            select g.id, g.parent_id, g.kind, g.name, n.full_name || $1 || g.name
                            from grid g join named n on n.id = g.parent_id)
                        select id, parent_id, kind, name, full_name from named order by id""", Grid.SEPARATOR);
    }

    private Mono<PlaceDirectory> load(List<Grid> grids) {
        return loadStoredPlaces().collectList().map(rows -> directory(rows, grids));
    }

    private Flux<StoredPlace> loadStoredPlaces() {
        return sql.query(
                StoredPlace.class,
                "select id, parent_id, kind, name, aliases, office, longitude, latitude, grid_id, former_names, retired, merged from place order by id");
    }

    private static PlaceDirectory directory(List<StoredPlace> rows, List<Grid> grids) {
        Map<Long, StoredPlace> byId = new HashMap<>();
        rows.forEach(row -> byId.put(row.id, row));
        List<Place> active = new ArrayList<>();
        Map<PlaceId, Place> retired = new LinkedHashMap<>();
        Map<PlaceId, PlaceId> successors = new HashMap<>();
        Map<PlaceId, List<String>> formerNames = new HashMap<>();
        for (StoredPlace row : rows) {
            Place place = place(row, byId);
            if (row.merged) {
                successors.put(place.id(), Objects.requireNonNull(place.parent()));
            } else if (isRetired(row, byId)) {
                retired.put(place.id(), place);
            } else {
                active.add(place);
            }
            if (!row.merged && !row.formerNames.isEmpty()) {
                formerNames.put(place.id(), row.formerNames);
            }
        }
        return new PlaceDirectory(active, grids, FormerPlaces.of(active, retired, successors, formerNames));
    }

    private static boolean isRetired(@Nullable StoredPlace row, Map<Long, StoredPlace> byId) {
        return row != null && (row.retired || isRetired(byId.get(row.parent), byId));
    }

    private static Place place(StoredPlace row, Map<Long, StoredPlace> byId) {
        String fullName = "";
        String office = "";
        Long grid = null;
        for (StoredPlace at = row; at != null; at = at.parent == null ? null : byId.get(at.parent)) {
            fullName = at.kind.join(at.name, fullName);
            grid = grid == null ? at.grid : grid;
            office = office.isEmpty() ? Objects.requireNonNullElse(at.office, "") : office;
        }
        return new Place(
                new PlaceId(row.id),
                row.parent == null ? null : new PlaceId(row.parent),
                row.kind,
                row.name,
                fullName,
                row.aliases,
                row.position,
                grid == null ? null : new GridId(grid),
                office);
    }

    private record StoredPlace(
            long id,
            @Nullable Long parent,
            Place.Kind kind,
            String name,
            List<String> aliases,
            @Nullable String office,
            @Nullable Long grid,
            @Nullable Position position,
            List<String> formerNames,
            boolean retired,
            boolean merged) {}
}
