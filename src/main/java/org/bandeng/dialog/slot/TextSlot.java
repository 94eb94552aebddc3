package org.bandeng.dialog.slot;

import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/**
 * Any words.
 *
 * @param sentence whether somebody else gets to read them, so that a number or a sign is asked about once more
 */
public record TextSlot(boolean sentence) implements SlotType {

    /** Characters shown back; the ticket has them all. */
    private static final int SHOWN = 60;

    @Override
    public String name() {
        return "text";
    }

    @Override
    public ValueType type() {
        return ValueType.TEXT;
    }

    @Override
    public String label() {
        return "说明";
    }

    @Override
    public int longest() {
        return SHOWN;
    }

    @Override
    public SlotMatch parse(Input input, Moment moment) {
        if (!(input instanceof Input.Words words) || words.text().isBlank()) {
            return SlotMatch.NONE;
        }
        if (moment.optional() && AnswerPatterns.isRefusal(words.text())) {
            return SlotMatch.SKIPPED;
        }
        // Asked for it once more; whoever insists is told by whoever takes the words.
        return sentence && moment.tries() == 0 && !AnswerPatterns.isSentence(words.text())
                ? SlotMatch.NONE
                : new SlotMatch.Filled(Answer.of(words.text()), "原话");
    }
}
