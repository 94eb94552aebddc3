package org.bandeng.dialog.slot;

import java.util.List;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Candidate;

/** What a question made of an input. */
public sealed interface SlotMatch {

    /** It does not fit. */
    SlotMatch NONE = new None();

    /** The resident will not answer. */
    SlotMatch SKIPPED = new Skipped();

    /**
     * It is the answer.
     *
     * @param note words that came instead of it and are worth keeping; usually empty
     * @param why such as “楼道”, for authors
     */
    record Filled(Answer answer, String note, String why) implements SlotMatch {
        public Filled(Answer answer, String why) {
            this(answer, "", why);
        }
    }

    /** It could be any of these. */
    record Several(List<Candidate> candidates) implements SlotMatch {}

    /**
     * It is right but coarse.
     *
     * @param wide a whole compound rather than a building
     */
    record Partial(Candidate candidate, boolean wide) implements SlotMatch {}

    record Skipped() implements SlotMatch {}

    record None() implements SlotMatch {}
}
