package org.bandeng.nlu;

import java.util.List;
import java.util.Optional;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.time.TimeReading;
import org.jspecify.annotations.Nullable;

/**
 * What was made of one message.
 *
 * @param guesses all categories, the most probable first
 * @param stage how far it had to be looked into
 * @param place the place named
 * @param time the time named; null: none
 * @param alarm the danger that it speaks of, such as {@code fire}; empty: none
 * @param alarmProbability how probable a present danger is, from 0 to 1
 * @param requests the words of each request in the message, in their order; one: the whole message
 */
public record Analysis(
        List<Guess> guesses,
        Stage stage,
        PlaceReading place,
        @Nullable TimeReading time,
        String alarm,
        double alarmProbability,
        List<String> requests) {

    /** From here on nobody need be asked: 19 of 20 such guesses are right. */
    static final double SURE = 0.68;

    public Analysis {
        guesses = List.copyOf(guesses);
        requests = List.copyOf(requests);
    }

    /** The same, if another danger is spoken of. */
    public Analysis with(String otherAlarm, double otherProbability) {
        return new Analysis(guesses, stage, place, time, otherAlarm, otherProbability, requests);
    }

    /** How a category was found, from cheap to dear. */
    public enum Stage {
        /** The words are an example, or a number and about nothing. */
        VERBATIM,
        /** The characters told enough. */
        CHARACTERS,
        /** The meaning had to be compared with that of the examples. */
        MEANING
    }

    /**
     * A category and how probable it is.
     *
     * @param probability from 0 to 1
     */
    public record Guess(String category, double probability) {

        /** Whether nobody need be asked. */
        public boolean isSure() {
            return probability >= SURE;
        }
    }

    /** The category, if there is little doubt. */
    public Optional<String> sureCategory() {
        return guesses.stream()
                .limit(1)
                .filter(Guess::isSure)
                .map(Guess::category)
                .findFirst();
    }

    /** The category that has most for it. */
    public Optional<String> likelyCategory() {
        return guesses.stream().limit(1).map(Guess::category).findFirst();
    }
}
