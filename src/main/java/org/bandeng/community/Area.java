package org.bandeng.community;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The places whose residents something addresses.
 *
 * @param places empty for the whole community, which includes unknown places
 */
public record Area(List<PlaceId> places) {

    /** The whole community. */
    public static final Area EVERYWHERE = new Area(List.of());

    public Area {
        places = places.stream().distinct().toList();
    }

    /** Creates the area of one place; null is the whole community. */
    public static Area of(@Nullable PlaceId place) {
        return of(place, List.of());
    }

    /** Creates an area from the two columns of a row. */
    public static Area of(@Nullable PlaceId first, List<Long> further) {
        return new Area(Stream.concat(Stream.ofNullable(first), further.stream().map(PlaceId::new))
                .toList());
    }

    /** Returns null for the whole community. */
    public @Nullable PlaceId first() {
        return places.isEmpty() ? null : places.getFirst();
    }

    /** Returns the ids of the places after the first. */
    public List<Long> further() {
        return places.stream().skip(1).map(PlaceId::value).toList();
    }

    public boolean isEverywhere() {
        return places.isEmpty();
    }

    /** Returns whether a place lies inside; null is an unknown place. */
    public boolean contains(@Nullable PlaceId place, PlaceDirectory directory) {
        return isEverywhere() || places.stream().anyMatch(own -> directory.contains(own, place));
    }

    /** Returns whether a scope has all of it. */
    public boolean isWithin(Scope scope) {
        return isEverywhere() ? scope.isEverywhere() : places.stream().allMatch(scope::contains);
    }

    /** Returns the smallest place that holds all of it; null if it is the whole community or reaches into several compounds. */
    public @Nullable PlaceId enclosingPlace(PlaceDirectory directory) {
        return placesIn(directory).stream()
                .limit(1)
                .flatMap(first -> directory.selfAndAncestors(first).stream())
                .filter(outer -> placesIn(directory).stream().allMatch(own -> directory.isWithin(own, outer)))
                .map(Place::id)
                .findFirst()
                .orElse(null);
    }

    /** Returns the ids of its places and of all inside them; none for the whole community. */
    public Set<PlaceId> idsIn(PlaceDirectory directory) {
        Set<PlaceId> outer = Set.copyOf(places);
        return directory.idsOf(place -> {
            for (Place each : directory.selfAndAncestors(place)) {
                if (outer.contains(each.id())) {
                    return true;
                }
            }
            return false;
        });
    }

    public List<Place> placesIn(PlaceDirectory directory) {
        return places.stream()
                .flatMap(id -> directory.place(id).stream())
                .distinct()
                .toList();
    }
}
