package org.bandeng.dialog;

import java.util.List;

/**
 * The place recognised in a message.
 *
 * @param places the matching known places; several if the text is ambiguous
 * @param complete whether the single place is precise enough that the unit need not be asked
 * @param named whether any place was mentioned, known or not
 * @param wide whether the place is a whole compound or street, which is too large to locate a problem
 */
public record PlaceMatch(List<Candidate> places, boolean complete, boolean named, boolean wide) {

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

    /** Returns the match for an outdoor problem, which needs no unit. */
    public PlaceMatch outdoors() {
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
