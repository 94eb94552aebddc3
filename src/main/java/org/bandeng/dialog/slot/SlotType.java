package org.bandeng.dialog.slot;

import java.util.Map;
import java.util.Optional;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.ValueType;

/** The kind of answer that a question takes: how it is understood, how it is read out. */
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

    /** What a question of this kind asks for, in a word: 地点. */
    String label();

    /** Characters of its text at most. */
    int longest();

    /** Reads the answer to a question of this kind. */
    SlotMatch parse(Input input, Moment moment);

    /** What words that answer something else tell by the way. */
    default Optional<Answer> volunteered(Input.Words words) {
        return Optional.empty();
    }

    /** Answers to tap or to choose by number, caption by value, in the order shown. */
    default Map<String, String> options(Moment moment) {
        return Map.of();
    }

    /** Whether the options stand below the question, numbered. */
    default boolean listed() {
        return false;
    }

    /** The re-ask of the house, by its name in phrases.yaml, for questions without one of their own. */
    default String again() {
        return "again";
    }

    /** A kind that has no settings: yes-no, phone, image, location, rating, ticket or matter. */
    static SlotType plain(String name) {
        return switch (name) {
            case "yes-no" -> new YesNoSlot(false);
            case "phone" -> new PhoneSlot();
            case "image" -> new ImageSlot();
            case "location" -> new LocationSlot();
            case "rating" -> new RatingSlot();
            case "ticket" -> OfferSlot.ticket();

            default -> text(false);
        };
    }

    /**
     * Words.
     *
     * @param sentence whether a number or a sign is no answer
     */
    static SlotType text(boolean sentence) {
        return new TextSlot(sentence);
    }

    /** Whether a neighbour has reported the same problem. */
    static SlotType joins() {
        return new YesNoSlot(true);
    }

    /**
     * A whole number.
     *
     * @param unit such as 天; empty: none
     */
    static SlotType number(long min, long max, String unit) {
        return new NumberSlot(min, max, unit);
    }

    /** A time: past, future or any. */
    static SlotType time(String side) {
        return new TimeSlot(
                switch (side) {
                    case "past" -> TimeSlot.Side.PAST;
                    case "future" -> TimeSlot.Side.FUTURE;
                    default -> TimeSlot.Side.ANY;
                });
    }

    /**
     * A place.
     *
     * @param home whether the resident's home is meant where none is said
     */
    static SlotType place(boolean home) {
        return new PlaceSlot(home);
    }

    /**
     * The moment at which a question waits.
     *
     * @param tries how often it was missed
     * @param offered what was offered to choose from
     * @param coarse what was understood right but coarse before; {@link Answer#NOTHING}: nothing
     * @param optional whether it need not be answered
     */
    record Moment(int tries, java.util.List<Candidate> offered, Answer coarse, boolean optional) {}
}
