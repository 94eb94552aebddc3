package org.bandeng.directory.editor;

import static org.bandeng.data.ValidationException.require;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.FlatRepository;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Adds the places and flats of a layout that are missing. */
@Service
@RequiredArgsConstructor
public class CompoundGenerator {

    private final PlaceCreator creator;
    private final FlatRepository flats;

    /** How much was new. */
    public record Result(PlaceId compound, int places, long flats) {}

    public Mono<Result> generate(CompoundLayout layout) {
        Map<PlacePath, List<String>> rooms = layout.roomsByDoor();
        return creator.create(rooms.keySet(), (before, after) -> {
            Place compound = after.find(PlacePath.of(layout.compound())).orElseThrow();
            require(!after.directory().isRetired(compound), "name-retired", "compound");
            int newPlaces = after.directory().places().size()
                    - before.directory().places().size();
            Map<Place, List<String>> doors = new LinkedHashMap<>();
            rooms.forEach((path, some) -> after.find(path)
                    .filter(door -> !after.directory().isRetired(door))
                    .ifPresent(door -> doors.put(door, some)));
            return addFlats(doors, after.directory()).map(added -> new Result(compound.id(), newPlaces, added));
        });
    }

    /** A building has either units or flats of its own. */
    private Mono<Long> addFlats(Map<Place, List<String>> doors, PlaceDirectory directory) {
        List<FlatAddress> all = new ArrayList<>();
        doors.forEach((door, rooms) -> {
            require(rooms.isEmpty() || FlatAddress.isDoor(door, directory), "layout-other-shape", "units");
            rooms.forEach(room -> all.add(new FlatAddress(door.id(), room)));
        });
        return flats.count(doors.keySet().stream()
                        .map(Place::parent)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList())
                .doOnNext(besideUnits -> require(besideUnits == 0, "layout-other-shape", "units"))
                .then(flats.add(all, true));
    }
}
