package org.bandeng.nlu.place;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;

/** Finds the garage of a bay. A garage has the zones that its name and aliases mention, and may have any if they mention none. */
final class Garages {

    private static final Pattern GARAGE = Pattern.compile("车库|地库|停车场|停车楼");
    private static final TextPattern ZONE = TextPattern.compile("([A-Z])区");

    /** A letter and a number may also be a charger, a shop or a part of the compound. */
    private static final TextPattern PARKING = TextPattern.compile("车位|停车|[占堵挡]了?我?的?[车位]");

    private static final TextPattern ZONE_AND_NUMBER = TextPattern.compile("[a-z]区 ?-?[0-9]{1,3}(?![0-9-]|号?[楼栋幢座桩])");
    private static final TextPattern OTHER_ADDRESS = TextPattern.compile("商铺|门面|门市|店|单元");

    private static final TextPattern UNDERGROUND = TextPattern.compile("(?:地下|负[0-9一二三])[^,。 ]{0,10}车位");

    private final List<Place> all;

    Garages(PlaceDirectory directory) {
        all = directory.places().stream()
                .filter(place -> place.kind() == Place.Kind.SPOT)
                .filter(place -> names(place).anyMatch(GARAGE.asPredicate()))
                .toList();
    }

    /** Returns the garages that the bay may be in; none if the text names no bay that has a zone or is underground. */
    List<Place> withBay(String bay, String text) {
        boolean onlyBay =
                text.strip().equalsIgnoreCase(bay) || (ZONE_AND_NUMBER.occursIn(text) && !OTHER_ADDRESS.occursIn(text));
        if (bay.isEmpty() || !Character.isLetter(bay.charAt(0)) || !(onlyBay || PARKING.occursIn(text))) {
            return UNDERGROUND.occursIn(text) ? all : List.of();
        }
        List<Place> named = all.stream()
                .filter(garage -> zones(garage).contains(bay.substring(0, 1)))
                .toList();
        return named.isEmpty()
                ? all.stream().filter(garage -> zones(garage).isEmpty()).toList()
                : named;
    }

    static boolean isMentionedIn(String text) {
        return GARAGE.matcher(text).find() || PARKING.occursIn(text);
    }

    private static List<String> zones(Place garage) {
        return names(garage)
                .flatMap(name -> ZONE.matcher(name.toUpperCase(Locale.ROOT)).results())
                .map(zone -> zone.group(1))
                .toList();
    }

    private static Stream<String> names(Place place) {
        return Stream.concat(Stream.of(place.name()), place.aliases().stream());
    }
}
