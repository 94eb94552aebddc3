package org.bandeng.nlu.place;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Settles the estate of a place, for every way in which words reach the program. It takes the first of these:
 *
 * <ol>
 *   <li>the estate that the words name. Half a name leaves several, among which the rest chooses;
 *   <li>the {@linkplain #presumed presumed} estate, unless it lacks the named building;
 *   <li>the only estate that has this building.
 * </ol>
 *
 * <p>Otherwise the reading keeps all candidates. A spot proves nothing, because every estate has a 车棚, whether the directory lists
 * it or not.
 */
public record EstateResolver(PlaceDirectory directory) {

    /**
     * Returns the estate that words are about unless they say otherwise. Returns null if nothing points to one, or there is no choice.
     *
     * @param located the place of a location that has just been shared
     * @param named what the writer has lately named
     */
    public @Nullable Place presumed(@Nullable Place located, @Nullable Place home, @Nullable Place named) {
        return Stream.of(located, home, named)
                .filter(Objects::nonNull)
                .filter(place -> directory.hasSeveralEstates() && !directory.isRetired(place))
                .map(directory::compoundOf)
                .filter(directory.estates()::contains)
                .findFirst()
                .orElse(null);
    }

    /** Returns the reading with the estates that remain, and with a place in each. */
    PlaceReading settle(PlaceReading reading, @Nullable Place within) {
        if (reading.isOutside()) {
            return reading;
        }
        List<Place> candidates =
                reading.estates().isEmpty() ? preferring(directory.estates(), within) : reading.estates();
        if (isAnywhere(reading.places())) {
            return reading.withEstates(candidates)
                    .withPlaces(candidates.stream()
                            .flatMap(estate -> spotsOrWhole(reading.places(), estate))
                            .toList());
        }
        return reading.withEstates(reading.places().isEmpty() ? candidates : estatesOf(reading.places()));
    }

    /** Returns whether these are spots that any estate may have. A shop in a street is only there. */
    boolean isAnywhere(List<Place> places) {
        return directory.hasSeveralEstates()
                && !places.isEmpty()
                && places.stream().allMatch(place -> place.kind() == Place.Kind.SPOT)
                && estatesOf(places).stream().anyMatch(directory.estates()::contains);
    }

    /** Returns whether the directory has these spots only in other estates than the named or presumed one. */
    boolean isUnlisted(List<Place> spots, List<Place> named, @Nullable Place within) {
        return isAnywhere(spots)
                && inside(spots, named.isEmpty() ? preferring(directory.estates(), within) : named)
                        .isEmpty();
    }

    private Stream<Place> spotsOrWhole(List<Place> spots, Place estate) {
        List<Place> listed = inside(spots, List.of(estate));
        return listed.isEmpty() ? Stream.of(estate) : listed.stream();
    }

    /** Keeps the places in the context's compound, or all if none is in it. */
    List<Place> preferring(List<Place> places, @Nullable Place within) {
        List<Place> near = within == null ? List.of() : inside(places, List.of(directory.compoundOf(within)));
        return near.isEmpty() ? places : near;
    }

    /** Keeps the places that lie in one of the outer ones. */
    List<Place> inside(List<Place> places, List<Place> outer) {
        return places.stream()
                .filter(place -> outer.stream().anyMatch(each -> directory.isWithin(place, each)))
                .toList();
    }

    /** Returns the compounds of some places, each once. */
    public List<Place> estatesOf(List<Place> places) {
        return places.stream().map(directory::compoundOf).distinct().toList();
    }
}
