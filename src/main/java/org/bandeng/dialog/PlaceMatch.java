package org.bandeng.dialog;

import java.util.List;

/**
 * A place as read in a resident's words.
 *
 * @param places none: no known place was named; one: this place; several: it could be any of them
 * @param complete whether the one place is as fine as its kind goes, so that nobody needs to ask which unit
 * @param named whether some place was named at all, known or not
 * @param wide whether it is a whole compound or street, where nobody finds anything by its name
 */
public record PlaceMatch(List<Candidate> places, boolean complete, boolean named, boolean wide) {

    /** No place was named. */
    public static final PlaceMatch NOWHERE = new PlaceMatch(List.of(), false, false);

    public PlaceMatch {
        places = List.copyOf(places);
    }

    /** A building or what is in it, or a spot. */
    public PlaceMatch(List<Candidate> places, boolean complete, boolean named) {
        this(places, complete, named, false);
    }

    /** The same for something outdoors: nobody needs to know which door is nearest. */
    public PlaceMatch outdoors() {
        return places.isEmpty() || complete || wide ? this : new PlaceMatch(places.subList(0, 1), true, true);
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
