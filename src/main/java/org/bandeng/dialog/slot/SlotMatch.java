package org.bandeng.dialog.slot;

import java.util.List;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Candidate;

/** The result of parsing an input for a slot. */
public sealed interface SlotMatch {

    /** The input does not match. */
    SlotMatch NONE = new None();

    /** The resident declines to answer. */
    SlotMatch SKIPPED = new Skipped();

    /**
     * The input fills the slot.
     *
     * @param note text that was sent instead of an answer and should be stored; usually empty
     * @param why the reason for the match, such as “楼道”, for authors
     */
    record Filled(Answer answer, String note, String why) implements SlotMatch {
        public Filled(Answer answer, String why) {
            this(answer, "", why);
        }

        /** Returns whether the slot would have stored any other text as well. */
        public boolean isVerbatim() {
            return why.equals("原话") || !note.isEmpty();
        }
    }

    /** The input matches several candidates. */
    record Several(List<Candidate> candidates) implements SlotMatch {}

    /**
     * The input names a place that is not precise enough.
     *
     * @param wide whether it is a whole compound rather than a building
     */
    record Partial(Candidate candidate, boolean wide) implements SlotMatch {}

    /**
     * The input names a place, but not its estate.
     *
     * @param menu one candidate for each possible estate; empty if there are too many to list
     */
    record Unplaced(String words, List<Candidate> menu) implements SlotMatch {}

    record Skipped() implements SlotMatch {}

    record None() implements SlotMatch {}
}
