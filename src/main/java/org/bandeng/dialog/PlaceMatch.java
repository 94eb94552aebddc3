package org.bandeng.dialog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The place recognised in a message.
 *
 * @param places the matching known places; several if the text is ambiguous
 * @param complete whether the single place is precise enough that the unit need not be asked
 * @param named whether any place was mentioned, known or not
 * @param wide whether the place is a whole compound or street, which is too large to locate a problem
 * @param unplaced the words for a place whose estate is unknown, such as 6号楼; there is then one candidate for each possible estate. Null for any other place
 */
public record PlaceMatch(
        List<Candidate> places,
        boolean complete,
        boolean named,
        boolean wide,
        @Nullable String unplaced) {

    /** More estates than this are not listed. */
    public static final int MOST_ESTATES_LISTED = 5;

    /** No place was named. */
    public static final PlaceMatch NOWHERE = new PlaceMatch(List.of(), false, false);

    /** The report is to be registered without a question for its place. */
    public static final PlaceMatch NOT_NEEDED = new PlaceMatch(List.of(), true, false);

    public PlaceMatch {
        places = List.copyOf(places);
    }

    /** Creates a match for a building, a part of one, or a spot. */
    public PlaceMatch(List<Candidate> places, boolean complete, boolean named) {
        this(places, complete, named, false);
    }

    /** Creates a match whose estate is not in doubt. */
    public PlaceMatch(List<Candidate> places, boolean complete, boolean named, boolean wide) {
        this(places, complete, named, wide, null);
    }

    /** Returns a place that has only words, and needs no further question. */
    public static PlaceMatch inWords(String words) {
        return new PlaceMatch(List.of(new Candidate("", words)), true, true);
    }

    public boolean lacksEstate() {
        return unplaced != null;
    }

    /** Returns the match for an outdoor problem, which needs no unit. Any of several buildings will do, but not any estate. */
    public PlaceMatch outdoors() {
        if (unplaced != null) {
            return unplaced.isEmpty() ? this : inWords(unplaced);
        }
        return places.isEmpty() || complete || wide ? this : new PlaceMatch(places.subList(0, 1), true, true);
    }

    /** Returns a text without the estate's name, with which the name of each of its places begins. */
    public String withoutEstateIn(String text) {
        String name = places.isEmpty() ? "" : places.get(0).name();
        int end = 0;
        while (end < name.length() && text.contains(name.substring(0, end + 1))) {
            end++;
        }
        return end < 2 ? text : text.replace(name.substring(0, end), "");
    }

    public boolean isOne() {
        return places.size() == 1;
    }

    public boolean isAmbiguous() {
        return places.size() > 1;
    }

    /** Whether it is clear which place is meant, down to the unit. */
    public boolean isClear() {
        return isOne() && complete;
    }

    public Candidate one() {
        return places.get(0);
    }
}
