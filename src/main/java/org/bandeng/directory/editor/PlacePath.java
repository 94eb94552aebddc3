package org.bandeng.directory.editor;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.community.Place;

/** The names of a compound, perhaps of a building in it, and perhaps of a unit in that. The place need not exist. */
public record PlacePath(List<String> names) {

    static final List<Place.Kind> KINDS = List.of(Place.Kind.COMPOUND, Place.Kind.BUILDING, Place.Kind.UNIT);

    /** Creates a path of the names that are not empty. */
    public static PlacePath of(String... names) {
        return new PlacePath(Stream.of(names).filter(name -> !name.isEmpty()).toList());
    }

    /** Returns the paths from the compound to this one. */
    public List<PlacePath> steps() {
        return IntStream.rangeClosed(1, names.size())
                .mapToObj(length -> new PlacePath(names.subList(0, length)))
                .toList();
    }

    public String fullName() {
        return names.size() < KINDS.size()
                ? String.join("", names)
                : Place.Kind.BUILDING.join(names.get(0) + names.get(1), names.get(2));
    }
}
