package org.bandeng.dialog.slot;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/** The type of a slot. Defines how answers are parsed and displayed. */
public sealed interface SlotType
        permits TextSlot,
                ChoiceSlot,
                YesNoSlot,
                NumberSlot,
                PhoneSlot,
                TimeSlot,
                PlaceSlot,
                ImageSlot,
                LocationSlot,
                RatingSlot,
                OfferSlot {

    /** The name in scripts, such as {@code place}. */
    String name();

    /** Its type in expressions. */
    ValueType type();

    /** Returns the default label of a question, such as 地点. */
    String label();

    /** Returns the maximum length of the display text, in characters. */
    int longest();

    /** Parses the answer to a question of this type. */
    SlotMatch parse(Input input, ParseContext moment);

    /** Extracts a value from a message that was not an answer to this question. */
    default Optional<Answer> extractMentioned(Input.Words words) {
        return Optional.empty();
    }

    /** Returns the captions of the selectable answers by value, in display order. */
    default Map<String, String> options(ParseContext moment) {
        return Map.of();
    }

    /** Whether the options appear as a numbered list below the question. */
    default boolean listed() {
        return false;
    }

    /** Returns the name of the default retry prompt in phrases.yaml. */
    default String retryPromptName() {
        return "again";
    }

    /** Creates a type without settings: yes-no, phone, image, location, rating or ticket. Any other name gives a text slot. */
    static SlotType plain(String name) {
        return switch (name) {
            case "yes-no" -> new YesNoSlot(false);
            case "phone" -> new PhoneSlot();
            case "image" -> new ImageSlot();
            case "location" -> new LocationSlot();
            case "rating" -> new RatingSlot();
            case "ticket" -> new OfferSlot("ticket", "工单", 120);
            case "matter" -> new OfferSlot(name, "哪一件事", 20);
            case "forum" -> new OfferSlot(name, "哪个会", 40);
            case "topic" -> new OfferSlot(name, "哪个议题", 120);
            default -> text(false);
        };
    }

    /**
     * Creates a text slot.
     *
     * @param sentence whether to ask again after a bare number or symbol
     */
    static SlotType text(boolean sentence) {
        return new TextSlot(sentence);
    }

    /** Creates the yes-no slot that asks whether a neighbour's ticket is about the same problem. */
    static SlotType joins() {
        return new YesNoSlot(true);
    }

    /**
     * Creates a whole-number slot.
     *
     * @param unit such as 天, or empty
     */
    static SlotType number(long min, long max, String unit) {
        return new NumberSlot(min, max, unit);
    }

    /** Creates a time slot: past, future or any. */
    static SlotType time(String side) {
        return new TimeSlot(
                switch (side) {
                    case "past" -> TimeSlot.Side.PAST;
                    case "future" -> TimeSlot.Side.FUTURE;
                    default -> TimeSlot.Side.ANY;
                });
    }

    /**
     * Creates a place slot.
     *
     * @param home whether to use the resident's home address if no place is mentioned
     */
    static SlotType place(boolean home) {
        return new PlaceSlot(home, false, false);
    }

    /**
     * The context in which an answer is parsed.
     *
     * @param tries the number of failed answers
     * @param offered the offered candidates
     * @param coarse an earlier partial answer, or {@link Answer#NOTHING}
     * @param optional whether the question may be skipped
     */
    record ParseContext(int tries, List<Candidate> offered, Answer coarse, boolean optional) {}
}
