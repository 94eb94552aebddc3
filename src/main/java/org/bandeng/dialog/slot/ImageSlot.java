package org.bandeng.dialog.slot;

import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/** A slot for pictures. If it is optional, text sent instead is stored as a note. */
public record ImageSlot() implements SlotType {
    @Override
    public String name() {
        return "image";
    }

    @Override
    public ValueType type() {
        return ValueType.TEXT;
    }

    @Override
    public String label() {
        return "照片";
    }

    @Override
    public String retryPromptName() {
        return "again-image";
    }

    @Override
    public int longest() {
        return 7;
    }

    @Override
    public SlotMatch parse(Input input, ParseContext moment) {
        if (input instanceof Input.Picture picture) {
            return new SlotMatch.Filled(new Answer(picture.media(), "有照片"), "照片");
        }
        if (!(input instanceof Input.Words words) || !moment.optional()) {
            return SlotMatch.NONE;
        }
        return AnswerPatterns.isRefusal(words.text())
                ? SlotMatch.SKIPPED
                : new SlotMatch.Filled(Answer.NOTHING, words.text(), "用文字代替照片");
    }

    /** Adds a picture to an answer. */
    public static Answer addPicture(Answer before, String media) {
        String all = before.value().isEmpty() ? media : before.value() + "," + media;
        return new Answer(all, "有照片");
    }
}
