package org.bandeng.dialog.slot;

import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/** A position shared from the phone's map, or the place in words. */
record LocationSlot() implements SlotType {
    @Override
    public String name() {
        return "location";
    }

    @Override
    public ValueType type() {
        return ValueType.TEXT;
    }

    @Override
    public String label() {
        return "位置";
    }

    @Override
    public String retryPromptName() {
        return "again-location";
    }

    @Override
    public int longest() {
        return 40;
    }

    @Override
    public SlotMatch parse(Input input, ParseContext moment) {
        if (input instanceof Input.Position position) {
            String label = position.label().isBlank() ? position.position() : position.label();
            return new SlotMatch.Filled(new Answer(position.position(), label), "位置");
        }
        if (!(input instanceof Input.Words words)) {
            return SlotMatch.NONE;
        }
        if (moment.optional() && AnswerPatterns.isRefusal(words.text())) {
            return SlotMatch.SKIPPED;
        }
        return new SlotMatch.Filled(new Answer("", words.text()), "原话");
    }
}
