package org.bandeng.nlu.danger;

import java.util.List;
import java.util.Map;
import org.bandeng.nlu.LabelledSentences;
import org.bandeng.nlu.PassageClassifier;
import org.bandeng.nlu.TextAnalyses;

/** Recognises words that call an alarm a misunderstanding, such as 打什么110. It is learned from examples, apart from the interpreter. */
public final class AlarmDenial {

    /** A wrong guess only costs a question, and the alarm stands. */
    private static final double TO_ASK = 0.6;

    /** Above the two thirds that two of the three labels get for unknown words. */
    private static final double PLAIN = 0.8;

    private AlarmDenial() {}

    public static boolean isIn(String text, TextAnalyses analyses) {
        return Shipped.CLASSIFIER.probabilities(text, analyses).getOrDefault("denial", 0.0) >= TO_ASK;
    }

    /** Returns whether the words say that there was no danger, or that it has passed. */
    public static boolean saysSafe(String text, TextAnalyses analyses) {
        Map<String, Double> meanings = Shipped.CLASSIFIER.probabilities(text, analyses);
        return meanings.getOrDefault("denial", 0.0) + meanings.getOrDefault("over", 0.0) >= TO_ASK;
    }

    /** Returns the same where nothing else suggests it. Words that the model does not know, such as an address, say nothing. */
    public static boolean plainlySaysSafe(String text, TextAnalyses analyses) {
        Map<String, Double> meanings = Shipped.CLASSIFIER.probabilities(text, analyses);
        return meanings.getOrDefault("denial", 0.0) + meanings.getOrDefault("over", 0.0) >= PLAIN;
    }

    /** Reads the packaged examples, by label. */
    public static Map<String, List<String>> examples() {
        return LabelledSentences.read("understanding/alarm-denials.tsv");
    }

    private static final class Shipped {
        static final PassageClassifier CLASSIFIER = new PassageClassifier(examples());
    }
}
