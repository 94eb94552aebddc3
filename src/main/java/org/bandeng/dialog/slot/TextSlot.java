package org.bandeng.dialog.slot;

import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/**
 * A slot for free text.
 *
 * @param sentence whether to ask once more after a bare number or symbol, because another person will read the text
 */
public record TextSlot(boolean sentence) implements SlotType {

    /** The most characters echoed in a reply. The ticket stores the full text. */
    private static final int MAX_ECHO_LENGTH = 60;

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
        return MAX_ECHO_LENGTH;
    }

    @Override
    public SlotMatch parse(Input input, ParseContext moment) {
        if (!(input instanceof Input.Words words) || words.text().isBlank()) {
            return SlotMatch.NONE;
        }
        if (moment.optional() && AnswerPatterns.isRefusal(words.text())) {
            return SlotMatch.SKIPPED;
        }
        // Ask again only once. After that, the code that uses the text must reject it.
        return sentence && moment.tries() == 0 && !AnswerPatterns.isSentence(words.text())
                ? SlotMatch.NONE
                : new SlotMatch.Filled(Answer.of(words.text()), "原话");
    }
}
