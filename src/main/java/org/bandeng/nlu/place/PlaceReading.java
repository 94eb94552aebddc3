package org.bandeng.nlu.place;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import lombok.With;
import org.bandeng.community.Place;

/**
 * The place found in a message.
 *
 * @param places the matching known places; several if the text is ambiguous or lists several
 * @param floor the floor, or empty; -1 is the first basement level, and several are 2、3 or 2至5
 * @param room the room number, or empty
 * @param bay a part of a garage or square (B区, B12), or empty
 * @param named whether any place was mentioned, even an unknown one (99号楼)
 * @param estates the compounds that the text names. After {@link EstateResolver}, those in which the place may be
 */
public record PlaceReading(
        @With List<Place> places,
        String floor,
        String room,
        @With String bay,
        boolean named,
        @With List<Place> estates,
        @With Written written) {

    /** No place was named. */
    public static final PlaceReading NOWHERE = new PlaceReading(List.of(), "", "", "", false);

    public PlaceReading {
        places = List.copyOf(places);
        estates = List.copyOf(estates);
    }

    /** Creates a reading that knows nothing of the estate. */
    public PlaceReading(List<Place> places, String floor, String room, String bay, boolean named) {
        this(places, floor, room, bay, named, List.of(), Written.NOTHING);
    }

    /**
     * The two parts of a place in words, so that either can be replaced or come later. Each may be empty.
     *
     * @param estate a name, half a name, or a name that the directory lacks
     * @param inside a building, a unit or a spot, with its floor or room
     */
    public record Written(String estate, String inside) {

        static final Written NOTHING = new Written("", "");

        public String text() {
            return estate + inside;
        }
    }

    /** Combines the readings of at least one address. A floor, room or bay stays if all of them agree on it. */
    static PlaceReading anyOf(List<PlaceReading> readings) {
        return new PlaceReading(
                all(readings, PlaceReading::places),
                shared(readings, PlaceReading::floor),
                shared(readings, PlaceReading::room),
                shared(readings, PlaceReading::bay),
                readings.stream().anyMatch(PlaceReading::named),
                all(readings, PlaceReading::estates),
                new Written(
                        readings.get(0).written.estate,
                        readings.stream()
                                .map(each -> each.written.inside)
                                .filter(inside -> !inside.isEmpty())
                                .distinct()
                                .collect(Collectors.joining("、"))));
    }

    private static List<Place> all(List<PlaceReading> readings, Function<PlaceReading, List<Place>> part) {
        return readings.stream()
                .flatMap(each -> part.apply(each).stream())
                .distinct()
                .sorted(Comparator.comparing(Place::fullName))
                .toList();
    }

    private static String shared(List<PlaceReading> readings, Function<PlaceReading, String> part) {
        List<String> values = readings.stream().map(part).distinct().toList();
        return values.size() == 1 ? values.get(0) : "";
    }

    /** Returns the text to append to the place name: the room, or else the floor and bay. */
    public String detail() {
        if (!room.isEmpty()) {
            return room;
        }
        String level = floor.isEmpty() ? "" : floor.startsWith("-") ? "负" + floor.substring(1) + "层" : floor + "层";
        return level + bay;
    }

    /** Returns the name of one of its places with the detail. What a compound's list of places lacks stands in brackets. */
    public String nameOf(Place place) {
        return place.kind() == Place.Kind.COMPOUND && !written.inside.isEmpty()
                ? place.fullName() + "（" + written.inside + "）"
                : place.nameWith(detail());
    }

    /** Returns whether the text names an estate of the directory, if only by half its name. */
    public boolean namesEstate() {
        return !written.estate.isEmpty() && !estates.isEmpty();
    }

    /** Returns whether the text names an estate that the directory lacks: 紫薇阁B座. */
    public boolean isOutside() {
        return !written.estate.isEmpty() && estates.isEmpty();
    }
}
