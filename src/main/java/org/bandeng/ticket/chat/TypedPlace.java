package org.bandeng.ticket.chat;

import java.text.Normalizer;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.publishing.DialogRelease;
import org.jspecify.annotations.Nullable;

/**
 * A place that was typed into a form. The directory knows no rooms and no corners, so the text keeps them.
 *
 * @param id null if the words name no place of the directory, or several
 * @param text the directory's name with the room or floor, and the typed words if they say more
 */
public record TypedPlace(@Nullable PlaceId id, String text) {

    private static final Pattern NUMBER_OR_SIGN = Pattern.compile("[0-9]+|\\p{L}");

    /** Signs that are only another way to write an address. */
    private static final String SPELLING = "号楼栋幢座单元室层房零一二两三四五六七八九十";

    public static TypedPlace read(String typed, DialogRelease release, PlaceDirectory directory) {
        return directory.places().stream()
                .filter(place -> place.fullName().equals(typed))
                .findFirst()
                .map(place -> new TypedPlace(place.id(), typed))
                .orElseGet(() -> of(typed, release.placeIn(typed, directory)));
    }

    /** Returns the one place that a report names, with its room or floor, or else an empty string. */
    public static String suggestion(String report, DialogRelease release, PlaceDirectory directory) {
        PlaceReading reading = release.placeIn(report, directory);
        return reading.places().size() == 1 ? reading.places().get(0).fullName() + reading.detail() : "";
    }

    private static TypedPlace of(String typed, PlaceReading reading) {
        List<Place> places = reading.places();
        if (places.size() != 1) {
            return new TypedPlace(null, typed);
        }
        String name = places.get(0).fullName() + reading.detail();
        boolean saysMore = NUMBER_OR_SIGN
                .matcher(Normalizer.normalize(typed, Normalizer.Form.NFKC))
                .results()
                .map(MatchResult::group)
                .anyMatch(part -> !name.contains(part) && !SPELLING.contains(part));
        String whole = typed.startsWith(places.get(0).fullName()) ? typed : name + "（" + typed + "）";
        return new TypedPlace(places.get(0).id(), saysMore ? whole : name);
    }
}
