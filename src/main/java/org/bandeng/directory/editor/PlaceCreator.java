package org.bandeng.directory.editor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Creates the places of paths. Those that exist stay as they are, whatever their spelling, and retired ones stay retired. */
@Service
@RequiredArgsConstructor
public class PlaceCreator {

    private final PlaceRepository places;
    private final PlaceStore store;
    private final TransactionalOperator transaction;

    /** Creates the missing places and runs the work in the same transaction. The work gets the places before and after. */
    public <T> Mono<T> create(Collection<PlacePath> paths, BiFunction<KnownPlaces, KnownPlaces, Mono<T>> work) {
        return transaction
                .transactional(store.lock()
                        .then(load())
                        .flatMap(before -> addLevel(paths, 0, before)
                                .flatMap(next -> addLevel(paths, 1, next))
                                .flatMap(next -> addLevel(paths, 2, next))
                                .flatMap(after -> work.apply(before, after))))
                .doOnSuccess(result -> places.invalidateCache());
    }

    private Mono<KnownPlaces> addLevel(Collection<PlacePath> paths, int depth, KnownPlaces lookup) {
        List<PlaceId> parents = new ArrayList<>();
        List<String> names = new ArrayList<>();
        paths.stream()
                .filter(path -> path.names().size() > depth)
                .map(path -> path.steps().get(depth))
                .distinct()
                .filter(path -> lookup.find(path).isEmpty())
                .forEach(path -> parentOf(path, lookup).ifPresent(parent -> {
                    parents.add(parent);
                    names.add(path.names().get(depth));
                }));
        return names.isEmpty()
                ? Mono.just(lookup)
                : store.add(parents, PlacePath.KINDS.get(depth), names).then(load());
    }

    /** Returns the id 0 for a compound, and nothing if the enclosing place is retired. */
    private static Optional<PlaceId> parentOf(PlacePath path, KnownPlaces lookup) {
        int depth = path.names().size() - 1;
        return depth == 0
                ? Optional.of(new PlaceId(0))
                : lookup.find(path.steps().get(depth - 1))
                        .filter(parent -> !lookup.directory().isRetired(parent))
                        .map(Place::id);
    }

    private Mono<KnownPlaces> load() {
        return places.loadUncached().map(KnownPlaces::new);
    }
}
