package org.bandeng.nlu;

import java.util.List;
import java.util.Optional;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.time.TimeReading;
import org.jspecify.annotations.Nullable;

/**
 * The analysis of one message.
 *
 * @param guesses all categories, the most probable first
 * @param stage the classifier stage that decided
 * @param place the place mentioned
 * @param time the time mentioned, or null
 * @param alarm the emergency mentioned, such as {@code fire}, or empty
 * @param alarmProbability the probability of a current emergency, from 0 to 1
 */
public record Analysis(
        List<Guess> guesses,
        Stage stage,
        PlaceReading place,
        @Nullable TimeReading time,
        String alarm,
        double alarmProbability) {

    /** The probability from which a guess needs no confirmation: 19 of 20 such guesses are right. */
    public static final double CONFIDENCE_THRESHOLD = 0.68;

    public Analysis {
        guesses = List.copyOf(guesses);
    }

    /** How a category was found, cheapest stage first. */
    public enum Stage {
        /** The text equals an example, or it is a bare number or too unfamiliar to classify. */
        VERBATIM,
        /** The character model was confident enough. */
        CHARACTERS,
        /** The text's embedding was compared with those of the examples. */
        MEANING
    }

    /**
     * A category and how probable it is.
     *
     * @param probability from 0 to 1
     */
    public record Guess(String category, double probability) {

        /** Whether the guess needs no confirmation. */
        public boolean isSure() {
            return probability >= CONFIDENCE_THRESHOLD;
        }
    }

    /** Returns the best category if it needs no confirmation. */
    public Optional<String> sureCategory() {
        return guesses.stream()
                .limit(1)
                .filter(Guess::isSure)
                .map(Guess::category)
                .findFirst();
    }

    /** Returns the most probable category. */
    public Optional<String> likelyCategory() {
        return guesses.stream().limit(1).map(Guess::category).findFirst();
    }
}
