package org.bandeng.directory.editor;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.jspecify.annotations.Nullable;

/** Finds places by name in any spelling: 3栋 finds 三号楼. Retired places are found too. Pure. */
public final class PlaceLookup {

    private final PlaceDirectory directory;
    private final Map<Optional<PlaceId>, List<Place>> children;

    /** The children of each place that was asked about, by the key of their name. */
    private final Map<Optional<PlaceId>, Map<String, List<Place>>> childrenByKey = new HashMap<>();

    /** A register asks for the same few names in every row. */
    private final Map<String, String> keys = new HashMap<>();

    public PlaceLookup(PlaceDirectory directory) {
        this.directory = directory;
        this.children = Stream.concat(directory.places().stream(), directory.former().retired().values().stream())
                .collect(Collectors.groupingBy(place -> Optional.ofNullable(place.parent())));
    }

    public PlaceDirectory directory() {
        return directory;
    }

    /** Returns the places directly in a place, retired ones last; the compounds for null. */
    public List<Place> children(@Nullable PlaceId parent) {
        return children.getOrDefault(Optional.ofNullable(parent), List.of());
    }

    /** Returns the places that have a name now, the exact spelling first. That one may be of another kind. */
    List<Place> namesakes(@Nullable PlaceId parent, Place.Kind kind, String name) {
        return children(parent).stream()
                .filter(place ->
                        place.name().equals(name) || (place.kind() == kind && isSame(kind, place.name(), name)))
                .sorted(Comparator.comparing(place -> !place.name().equals(name)))
                .toList();
    }

    /** Finds a place by its name, else by a former name or an alias. */
    public Optional<Place> child(@Nullable PlaceId parent, Place.Kind kind, String name) {
        return childrenByKey
                .computeIfAbsent(Optional.ofNullable(parent), any -> children(parent).stream()
                        .collect(Collectors.groupingBy(place -> place.kind() + cachedKey(place.kind(), place.name()))))
                .getOrDefault(kind + cachedKey(kind, name), List.of())
                .stream()
                .min(Comparator.comparing(place -> !place.name().equals(name)))
                .or(() -> children(parent).stream()
                        .filter(place -> place.kind() == kind)
                        .filter(place -> Stream.concat(
                                        directory.formerNamesOf(place).stream(), place.aliases().stream())
                                .anyMatch(other -> isSame(kind, other, name)))
                        .findFirst());
    }

    /** Finds the innermost place of a path. */
    public Optional<Place> find(PlacePath path) {
        Optional<Place> found = child(null, Place.Kind.COMPOUND, path.names().get(0));
        for (int depth = 1; depth < path.names().size(); depth++) {
            Place.Kind kind = PlacePath.KINDS.get(depth);
            String name = path.names().get(depth);
            found = found.flatMap(parent -> child(parent.id(), kind, name));
        }
        return found;
    }

    private boolean isSame(Place.Kind kind, String one, String other) {
        return cachedKey(kind, one).equals(cachedKey(kind, other));
    }

    private String cachedKey(Place.Kind kind, String name) {
        return keys.computeIfAbsent(kind + name, any -> kind.key(name));
    }
}
