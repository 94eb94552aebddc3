package org.bandeng.poll;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Resident;

/**
 * A home: the door and the room, however that is written.
 *
 * @param key the same for all who live there
 */
public record Household(String key) {

    /** 501室, 5-01, 5楼01, 0501, 五零一 and ５０１ are one room. */
    private static final Pattern NO_PART_OF_A_ROOM = Pattern.compile("[\\s\\-—－_.·]|室|号|房间?|户|#$");

    private static final String DIGITS = "零一二三四五六七八九〇幺两";
    private static final Pattern SPOKEN_DIGITS = Pattern.compile("[" + DIGITS + "]+");

    public static Household of(PlaceId door, String room) {
        String plain = NO_PART_OF_A_ROOM
                .matcher(Normalizer.normalize(room, Normalizer.Form.NFKC))
                .replaceAll("")
                .replaceFirst("^([0-9]{1,2})[楼层](?=[0-9]{2}$)", "$1");
        String digits = SPOKEN_DIGITS.matcher(plain).matches()
                ? plain.chars()
                        .mapToObj(sign -> String.valueOf(DIGITS.indexOf(sign) % 10))
                        .collect(Collectors.joining())
                : plain;
        return new Household("%d:%s"
                .formatted(
                        door.value(), digits.replaceFirst("^0(?=[0-9]{3}$)", "").toUpperCase(Locale.ROOT)));
    }

    /** Whether it is known in which room somebody lives, so that no home counts twice. */
    public static boolean isKnown(Resident resident, PlaceDirectory directory) {
        return resident.home() != null
                && !resident.homeRoom().isBlank()
                && directory
                        .place(resident.home())
                        .filter(home -> isDoor(home, directory))
                        .isPresent();
    }

    /** A unit, or a building that has none. */
    public static boolean isDoor(Place place, PlaceDirectory directory) {
        return place.kind() == Place.Kind.UNIT
                || place.kind() == Place.Kind.BUILDING
                        && directory.childrenOf(place).stream().noneMatch(each -> each.kind() == Place.Kind.UNIT);
    }
}
