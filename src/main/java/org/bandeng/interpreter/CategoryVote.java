package org.bandeng.interpreter;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Understanding;

/** Lets the sentences of a story vote for its category. People name their problem first, and then its history and effects. */
record CategoryVote(Scripts scripts, Understanding understanding) {

    private static final double FIRST_WEIGHT = 3;

    /** Nearly every complaint goes on to blame the property company. */
    private static final double IN_PASSING_WEIGHT = 0.3;

    /** Each sentence costs a run of the model. */
    private static final int MAX_SENTENCES = 30;

    /**
     * Returns empty if no category of reports gets the least vote.
     *
     * @param first the category of the first sentence by itself
     */
    Optional<Script> among(List<String> sentences, Optional<Script> first, double least) {
        Optional<Script> sure = first.filter(script -> script.isConcrete()
                && !script.answersQuestions()
                && votes(sentences.get(0)).getOrDefault(script.name(), 0.0) >= Analysis.CONFIDENCE_THRESHOLD);
        if (sure.isPresent()) {
            return sure;
        }
        Map<String, Double> sums = new HashMap<>();
        votes(sentences.get(0)).forEach((name, vote) -> sums.put(name, FIRST_WEIGHT * vote));
        sentences.stream()
                .limit(MAX_SENTENCES)
                .skip(1)
                .forEach(later ->
                        votes(later).forEach((name, vote) -> sums.merge(name, weightOf(name) * vote, Double::sum)));
        return scripts.reportScripts().stream()
                .filter(script -> !script.answersQuestions() && sums.getOrDefault(script.name(), 0.0) >= least)
                .max(Comparator.comparingDouble(script -> sums.getOrDefault(script.name(), 0.0)));
    }

    private double weightOf(String category) {
        return scripts.named(category).filter(Script::isConcrete).isPresent() ? 1 : IN_PASSING_WEIGHT;
    }

    private Map<String, Double> votes(String sentence) {
        return understanding.categories(sentence).stream()
                .collect(Collectors.toMap(Analysis.Guess::category, Analysis.Guess::probability));
    }
}
