package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.slot.SlotType.ParseContext;

/** The contexts and helpers that the slot tests share. */
final class SlotFixtures {

    static final ParseContext REQUIRED = new ParseContext(0, List.of(), Answer.NOTHING, false);
    static final ParseContext OPTIONAL = new ParseContext(0, List.of(), Answer.NOTHING, true);
    static final ParseContext ASKED_AGAIN = new ParseContext(1, List.of(), Answer.NOTHING, false);

    private SlotFixtures() {}

    static SlotMatch parse(SlotType slot, String words, ParseContext context) {
        return slot.parse(Input.Words.of(words), context);
    }

    /** Returns the answer, and fails the test if the slot was not filled. */
    static Answer answerOf(SlotMatch match) {
        assertThat(match).isInstanceOf(SlotMatch.Filled.class);
        return ((SlotMatch.Filled) match).answer();
    }
}
