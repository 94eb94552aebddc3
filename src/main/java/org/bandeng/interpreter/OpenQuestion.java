package org.bandeng.interpreter;

import java.time.Duration;
import lombok.With;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.SlotMatch;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.dialog.slot.TextSlot;
import org.bandeng.notification.ChatQuestion;

/** A question that waits for the sender's answer. */
public sealed interface OpenQuestion {

    /** Returns the kind of answer that is awaited, such as {@code place}. */
    String type();

    /** Returns the name of the script that has asked; empty if none has. */
    default String script() {
        return "";
    }

    /**
     * The question of a script.
     *
     * @param opening the message that started the dialog, with the details added since
     * @param vague whether that message has not said what is wrong
     * @param age how long ago it was asked
     */
    record OfDialog(
            String script,
            String label,
            SlotType slot,
            SlotType.ParseContext context,
            @With String opening,
            boolean vague,
            Duration age)
            implements OpenQuestion {

        @Override
        public String type() {
            return slot.equals(SlotType.joins()) ? "join" : slot.name();
        }

        public boolean isForPlace() {
            return slot instanceof PlaceSlot;
        }

        public boolean isForText() {
            return slot instanceof TextSlot;
        }

        /** Returns whether the words are a value of the slot, as opposed to any text that it would store as it is. */
        public boolean isFilledBy(Input.Words words) {
            return slot.parse(words, context) instanceof SlotMatch.Filled filled && !filled.isVerbatim();
        }
    }

    /** The question whether a guess may be carried out. */
    record OfConfirmation(Confirmation waiting) implements OpenQuestion {

        @Override
        public String type() {
            return waiting.kind().code();
        }
    }

    /**
     * The question of a feature, such as a poll.
     *
     * @param age how long ago it reached the sender
     */
    record OfFeature(ChatQuestion question, Recency recency, Duration age) implements OpenQuestion {

        @Override
        public String type() {
            return question.type().code();
        }
    }

    /** How recent a feature's question is. The older it is, the clearer an answer must be. */
    enum Recency {
        /** Nothing was said since. */
        ADJACENT,
        /** Nothing was asked since. */
        LAST,
        /** Only words that name an option answer it. */
        EARLIER
    }
}
