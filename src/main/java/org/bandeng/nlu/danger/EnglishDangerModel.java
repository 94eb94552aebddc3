package org.bandeng.nlu.danger;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bandeng.chinese.EnglishText;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.EnglishClassifier;
import org.bandeng.nlu.LabelledSentences;

/** Finds the dangers that an English message describes without a listed word. It learns from {@code understanding/alarms-english.tsv}. */
public final class EnglishDangerModel {

    private static final String EXAMPLES = "understanding/alarms-english.tsv";
    private static final String NONE = "-";
    private static final String DANGER = "danger";

    private EnglishDangerModel() {}

    private static final class Shipped {
        static final EnglishClassifier HAZARD = new EnglishClassifier(byHazard());
        static final EnglishClassifier ANY = new EnglishClassifier(byDanger());
    }

    /** Returns the hazard, if a danger is at least so probable. Where its kind is unclear, the general advice is the safe one. */
    static Optional<Hazard> in(String message, double least) {
        // A single word says too little to guess from.
        if (!EnglishText.isIn(message) || Shipped.ANY.probabilities(message).getOrDefault(DANGER, 0.0) < least) {
            return Optional.empty();
        }
        Analysis.Guess kind = Shipped.HAZARD.guesses(message).get(0);
        return Optional.of(kind.isSure() ? Hazard.valueOf(kind.category()) : Hazard.GENERAL);
    }

    public static Map<String, List<String>> byHazard() {
        Map<String, List<String>> examples = new TreeMap<>(LabelledSentences.read(EXAMPLES));
        examples.remove(NONE);
        return examples;
    }

    /** The examples of the categories are ordinary messages too. */
    public static Map<String, List<String>> byDanger() {
        Stream<String> ordinary = Stream.concat(
                LabelledSentences.read(EXAMPLES).getOrDefault(NONE, List.of()).stream(),
                LabelledSentences.read("understanding/categories-english.tsv").values().stream()
                        .flatMap(List::stream));
        return Map.of(DANGER, byHazard().values().stream().flatMap(List::stream).toList(), NONE, ordinary.toList());
    }
}
