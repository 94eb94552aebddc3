package org.bandeng.nlu;

import java.util.List;
import java.util.Map;

/** What a message says of a deadline that the bot has just named. It is learned from examples, apart from the interpreter. */
public enum DeadlineProtest {
    NONE,
    /** It is too late, or leaves open what to do tonight: 明天才来啊, 今晚我停哪. */
    TOO_LATE,
    /** Somebody must come today. */
    TODAY;

    /** A wrong guess only costs a question. */
    private static final double TO_ASK = 0.5;

    private static final double TO_RAISE = 0.6;

    public static DeadlineProtest in(String text, TextAnalyses analyses) {
        Map<String, Double> likely = Shipped.CLASSIFIER.probabilities(text, analyses);
        double today = likely.getOrDefault("today", 0.0);
        if (today >= TO_RAISE) {
            return TODAY;
        }
        // An unfamiliar text makes all three labels equally probable.
        double late = likely.getOrDefault("late", 0.0);
        return today != late && today + late >= TO_ASK ? TOO_LATE : NONE;
    }

    /** Reads the packaged examples, by label. */
    static Map<String, List<String>> examples() {
        return LabelledSentences.read("understanding/deadline-protests.tsv");
    }

    private static final class Shipped {
        static final PassageClassifier CLASSIFIER = new PassageClassifier(examples());
    }
}
