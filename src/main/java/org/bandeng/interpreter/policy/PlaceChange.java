package org.bandeng.interpreter.policy;

import org.bandeng.dialog.PlaceMatch;

/**
 * What a message says about the place of a ticket or of an unfinished report.
 *
 * @param words the clauses that name the new place
 * @param alone whether the message says nothing else
 * @param home the corrected address of the resident; no place if it stays
 */
record PlaceChange(Kind kind, PlaceMatch place, String words, boolean alone, PlaceMatch home) {

    /** How the new place relates to the known one. */
    enum Kind {
        /** It only adds precision. */
        REFINES,
        /** The words say that the known place is wrong. */
        CORRECTS,
        /** It differs, and the words do not say why. */
        DIFFERS,
        /** The problem is there too. */
        ALSO
    }

    boolean needsNoQuestion() {
        return kind == Kind.REFINES || kind == Kind.CORRECTS;
    }
}
