package org.bandeng.dialog.slot;

import java.util.Optional;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.TimeMatch;
import org.bandeng.dialog.ValueType;

/**
 * A slot for a day, a time or a period.
 *
 * @param side past (when something happened), future (when somebody may visit) or any
 */
record TimeSlot(Side side) implements SlotType {

    enum Side {
        PAST,
        FUTURE,
        ANY
    }

    @Override
    public String name() {
        return "time";
    }

    @Override
    public ValueType type() {
        return ValueType.TEXT;
    }

    @Override
    public String label() {
        return "时间";
    }

    @Override
    public String retryPromptName() {
        return "again-time";
    }

    /** Leaves room for 昨天11月24日（周二）晚上11点30分到今天11月25日（周三）凌晨2点30分. */
    @Override
    public int longest() {
        return 44;
    }

    /**
     * Stores an unrecognised time (下班以后) verbatim at the second attempt, or at once if the question is optional. Residents know
     * best when they are at home.
     */
    @Override
    public SlotMatch parse(Input input, ParseContext moment) {
        if (!(input instanceof Input.Words words)) {
            return SlotMatch.NONE;
        }
        TimeMatch time = words.analysis().time();
        if (time != null && (side == Side.ANY || time.past() == (side == Side.PAST))) {
            return new SlotMatch.Filled(time.answer(), "时间");
        }
        if (moment.optional() && AnswerPatterns.isRefusal(words.text())) {
            return SlotMatch.SKIPPED;
        }
        return moment.tries() > 0 || moment.optional()
                ? new SlotMatch.Filled(new Answer("", words.text()), "原话")
                : SlotMatch.NONE;
    }

    @Override
    public Optional<Answer> extractMentioned(Input.Words words) {
        TimeMatch time = words.analysis().time();
        return time != null && side != Side.ANY && time.past() == (side == Side.PAST)
                ? Optional.of(time.answer())
                : Optional.empty();
    }
}
