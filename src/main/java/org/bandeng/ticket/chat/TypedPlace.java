package org.bandeng.ticket.chat;

import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bandeng.chinese.Clauses;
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

    /**
     * Reads what was typed into a form's field for the place.
     *
     * @param near a place in the estate that is meant unless the words say otherwise; null if nothing points to one
     */
    public static TypedPlace read(String typed, DialogRelease release, PlaceDirectory directory, @Nullable Place near) {
        return directory.places().stream()
                .filter(place -> place.fullName().equals(typed))
                .findFirst()
                .map(place -> new TypedPlace(place.id(), typed))
                .orElseGet(() -> of(typed, release.placeIn(typed, directory, near), directory));
    }

    /** Returns the estate that a report names beyond doubt, or else the fallback. */
    public static @Nullable Place estateIn(
            String report, DialogRelease release, PlaceDirectory directory, @Nullable Place fallback) {
        PlaceReading reading = release.placeIn(report, directory, fallback);
        return isAboutNamedEstate(report, release, directory)
                        && reading.estates().size() == 1
                ? reading.estates().get(0)
                : fallback;
    }

    /** A later clause may name an estate only in passing, unless it has a building or a spot: 孩子先送到金水湾了. */
    static boolean isAboutNamedEstate(String report, DialogRelease release, PlaceDirectory directory) {
        List<PlaceReading> clauses = directory.hasSeveralEstates()
                ? Clauses.of(report).stream()
                        .map(clause -> release.placeIn(clause, directory))
                        .toList()
                : List.of();
        return clauses.stream().limit(1).anyMatch(PlaceReading::namesEstate)
                || clauses.stream()
                        .anyMatch(clause -> clause.namesEstate()
                                && !clause.written().inside().isEmpty());
    }

    /** Returns the place that a report names, as words if its estate is unknown; empty if it names none. */
    static Optional<TypedPlace> inReport(PlaceReading said, PlaceDirectory directory) {
        if (said.places().size() == 1) {
            return Optional.of(new TypedPlace(
                    said.places().get(0).id(), said.nameOf(said.places().get(0))));
        }
        return Optional.of(said)
                .filter(any -> said.named() && directory.hasSeveralEstates())
                .map(any -> of(said.written().text(), said, directory));
    }

    /** Returns the one place that a report names, with its room or floor, also if its estate is unknown; else an empty string. */
    public static String suggestion(String report, DialogRelease release, PlaceDirectory directory) {
        PlaceReading reading = release.placeIn(report, directory);
        return reading.places().size() == 1
                ? reading.nameOf(reading.places().get(0))
                : reading.places().size() > 1 && reading.estates().size() > 1
                        ? reading.written().text()
                        : "";
    }

    private static TypedPlace of(String typed, PlaceReading reading, PlaceDirectory directory) {
        List<Place> places = reading.places();
        if (places.size() != 1 && reading.estates().size() == 1 && directory.hasSeveralEstates()) {
            Place estate = reading.estates().get(0);
            return new TypedPlace(
                    estate.id(),
                    typed.isEmpty() || typed.startsWith(estate.fullName())
                            ? (typed.isEmpty() ? estate.fullName() : typed)
                            : estate.fullName() + "（" + typed + "）");
        }
        if (places.size() != 1) {
            return new TypedPlace(null, typed);
        }
        String name = reading.nameOf(places.get(0));
        boolean saysMore = NUMBER_OR_SIGN
                .matcher(Normalizer.normalize(typed, Normalizer.Form.NFKC))
                .results()
                .map(MatchResult::group)
                .anyMatch(part -> !name.contains(part) && !SPELLING.contains(part));
        String whole = typed.startsWith(places.get(0).fullName()) ? typed : name + "（" + typed + "）";
        return new TypedPlace(places.get(0).id(), saysMore ? whole : name);
    }
}
