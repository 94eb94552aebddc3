package org.bandeng.api.rest;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.bandeng.api.open311.Wgs84;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Position;
import org.bandeng.community.Scope;
import org.jspecify.annotations.Nullable;

/** A place of the directory as other systems get it. Its coordinates are WGS84. */
public record PlaceResource(
        long id,
        @Nullable Long parentId,
        String kind,
        String name,
        String fullName,
        List<String> aliases,
        String office,
        @Nullable Double longitude,
        @Nullable Double latitude) {

    /** Returns a page of the places in a scope, by id. */
    public static Page<PlaceResource> page(
            PlaceDirectory directory, Scope scope, @Nullable String cursor, @Nullable Integer limit) {
        if (cursor != null && !cursor.matches("[0-9]{1,18}")) {
            throw Page.badCursor();
        }
        long after = cursor == null ? 0 : Long.parseLong(cursor);
        int size = Page.size(limit);
        List<PlaceResource> found = directory.places().stream()
                .filter(place -> place.id().value() > after && scope.contains(place.id()))
                .sorted(Comparator.comparingLong(place -> place.id().value()))
                .limit(size + 1L)
                .map(PlaceResource::of)
                .toList();
        return found.size() > size
                ? new Page<>(found.subList(0, size), String.valueOf(found.get(size - 1).id))
                : Page.whole(found);
    }

    private static PlaceResource of(Place place) {
        Position position = place.position() == null ? null : Wgs84.fromGcj02(place.position());
        return new PlaceResource(
                place.id().value(),
                place.parent() == null ? null : place.parent().value(),
                place.kind().name().toLowerCase(Locale.ROOT),
                place.name(),
                place.fullName(),
                place.aliases(),
                place.office(),
                position == null ? null : position.longitude(),
                position == null ? null : position.latitude());
    }
}
