package org.bandeng.directory.editor;

import static org.bandeng.data.ValidationException.require;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceListener;
import org.bandeng.community.PlaceListener.Move;
import org.bandeng.community.PlaceListener.Moves;
import org.bandeng.community.PlaceRepository;
import org.bandeng.data.ValidationException;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Renames, merges and retires places. A broken rule gives a {@link ValidationException} and changes nothing. */
@Service
@RequiredArgsConstructor
public class PlaceEditor {

    private final PlaceRepository places;
    private final AreaRoleRepository areaRoles;
    private final PlaceStore store;
    private final List<PlaceListener> listeners;
    private final TransactionalOperator transaction;

    /** What a place and the places in it would lose if it were retired. */
    public record Usage(long residents, long roles, long flats, long occupants) {}

    public Mono<Usage> usage(PlaceId id) {
        return store.usage(id);
    }

    /** Renames a place. Its old name is understood until a place beside it takes that name. */
    public Mono<Void> rename(PlaceId id, String typed) {
        return change(directory -> {
            Place place = active(id, directory);
            String name = place.kind().withWord(typed);
            namesakes(place.parent(), place.kind(), name, directory)
                    .filter(other -> !other.equals(place))
                    .findFirst()
                    .ifPresent(other -> {
                        throw new ValidationException(
                                directory.isRetired(other) ? "name-retired" : "name-taken", "name");
                    });
            return place.name().equals(name) ? Mono.empty() : store.rename(id, name);
        });
    }

    /** Returns the places directly in a place, retired ones last; the compounds for null. */
    public static List<Place> children(@Nullable PlaceId parent, PlaceDirectory directory) {
        return Stream.concat(directory.places().stream(), directory.former().retired().values().stream())
                .filter(place -> Objects.equals(place.parent(), parent))
                .toList();
    }

    /** Returns the places that have a name now, the exact spelling first. That one may be of another kind. */
    private static Stream<Place> namesakes(
            @Nullable PlaceId parent, Place.Kind kind, String name, PlaceDirectory directory) {
        String key = kind.key(name);
        return children(parent, directory).stream()
                .filter(place -> place.kind() == kind ? key.equals(kind.key(place.name())) : name.equals(place.name()))
                .sorted(Comparator.comparing(place -> !place.name().equals(name)));
    }

    /** Returns the places that a place can be merged into: those of its kind in the same enclosing place. */
    public static List<Place> mergeTargets(Place place, PlaceDirectory directory) {
        return directory.ofKind(place.kind()).stream()
                .filter(other -> Objects.equals(other.parent(), place.parent()) && !other.equals(place))
                .toList();
    }

    /** Merges a place into another. Places in them that have the same name are merged too. */
    public Mono<Void> merge(PlaceId source, PlaceId target) {
        return change(directory -> {
            Place from = active(source, directory);
            Place into = active(target, directory);
            require(mergeTargets(from, directory).contains(into), "invalid", "target");
            return merge(from, into, directory);
        });
    }

    private Mono<Void> merge(Place source, Place target, PlaceDirectory directory) {
        return Flux.fromIterable(children(source.id(), directory))
                .concatMap(child -> namesakes(target.id(), child.kind(), child.name(), directory)
                        .findFirst()
                        .map(twin -> {
                            require(twin.kind() == child.kind(), "merge-kinds", "target");
                            return merge(child, twin, directory);
                        })
                        .orElseGet(() -> store.moveInto(child.id(), target.id())))
                .then(store.merge(source.id(), target.id()));
    }

    /** Takes a place and the places in it out of use. Their tickets and ballots stay; see {@link Usage} for what goes. */
    public Mono<Void> retire(PlaceId id) {
        return change(directory -> store.retire(active(id, directory).id()));
    }

    /** Takes a retired place into use again. */
    public Mono<Void> restore(PlaceId id) {
        return change(directory -> store.restore(id));
    }

    private static Place active(PlaceId id, PlaceDirectory directory) {
        return directory
                .place(id)
                .filter(place -> place.id().equals(id) && !directory.isRetired(place))
                .orElseThrow(() -> new ValidationException("changed", ""));
    }

    private Mono<Void> change(Function<PlaceDirectory, Mono<Void>> change) {
        return transaction
                .transactional(store.lock()
                        .then(places.loadUncached())
                        .flatMap(before ->
                                change.apply(before).then(places.loadUncached()).map(after -> moves(before, after)))
                        .flatMap(this::follow))
                .doOnTerminate(() -> {
                    places.invalidateCache();
                    areaRoles.invalidateCache();
                });
    }

    private static Moves moves(PlaceDirectory before, PlaceDirectory after) {
        return new Moves(Stream.concat(before.places().stream(), before.former().retired().values().stream())
                .map(place -> new Move(place, after.place(place.id()).orElseThrow()))
                .filter(move -> !move.before().id().equals(move.after().id())
                        || !move.before().fullName().equals(move.after().fullName()))
                .toList());
    }

    /** Residents come first, because every change takes their locks before others. */
    private Mono<Void> follow(Moves moves) {
        return store.movePeople(moves)
                .thenMany(Flux.fromIterable(listeners))
                .concatMap(listener -> listener.placesMoved(moves))
                .then();
    }
}
