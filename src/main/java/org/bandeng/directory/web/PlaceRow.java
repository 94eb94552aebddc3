package org.bandeng.directory.web;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.directory.editor.PlaceEditor;
import org.jspecify.annotations.Nullable;

/** A place in a list, with what it contains. */
record PlaceRow(Place place, boolean retired, long buildings, long units, long flats) {

    /** Returns the rows of the places in a parent, or of the estates. */
    static List<PlaceRow> within(@Nullable PlaceId parent, PlaceDirectory directory, Map<PlaceId, Long> flats) {
        Map<PlaceId, List<Place>> contents = new HashMap<>();
        for (Place place : directory.places()) {
            directory
                    .selfAndAncestors(place)
                    .forEach(outer -> contents.computeIfAbsent(outer.id(), key -> new ArrayList<>())
                            .add(place));
        }
        return PlaceEditor.children(parent, directory).stream()
                .map(place -> {
                    List<Place> inside = contents.getOrDefault(place.id(), List.of());
                    return new PlaceRow(
                            place,
                            directory.isRetired(place),
                            count(inside, Place.Kind.BUILDING, place),
                            count(inside, Place.Kind.UNIT, place),
                            inside.stream()
                                    .mapToLong(each -> flats.getOrDefault(each.id(), 0L))
                                    .sum());
                })
                .toList();
    }

    private static long count(List<Place> inside, Place.Kind kind, Place outer) {
        return outer.kind() == kind
                ? 0
                : inside.stream().filter(each -> each.kind() == kind).count();
    }
}
