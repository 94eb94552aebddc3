package org.bandeng.nlu;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Excerpt;
import org.jspecify.annotations.Nullable;

/** Finds what any passage of a message says. In a long message, anger and background would dilute the words that matter. */
public final class PassageClassifier {

    /** The label of examples that say none of the things looked for. */
    static final String NONE = "-";

    /** About as long as most examples. */
    private static final int LONGEST_WHOLE = 12;

    /** A shorter passage has lost too much of its context. */
    private static final int SHORTEST_PASSAGE = 5;

    /** A passage counts less than the whole, because the rest may put it in the past. */
    private static final double PASSAGE_WEIGHT = 0.75;

    private static final int MAX_LENGTH = 300;

    private final Categorizer categorizer;

    /** Takes the packaged model for these sentences by label, or trains one in a few seconds. */
    public PassageClassifier(Map<String, List<String>> examples) {
        this(examples, null);
    }

    /** Creates one that asks the nearest examples in doubt. */
    PassageClassifier(Map<String, List<String>> examples, @Nullable NearestExamples meanings) {
        categorizer = new Categorizer(examples, TrainedModels.shipped().get(examples, false), meanings);
    }

    /** Returns for each label how probable it is that the text or one of its passages says it. */
    public Map<String, Double> probabilities(String text, TextAnalyses analyses) {
        return analyses.once(this, text, () -> classify(Excerpt.start(text, MAX_LENGTH), analyses));
    }

    private Map<String, Double> classify(String written, TextAnalyses analyses) {
        String text = analyses.withoutPersonalData(PlainText.withoutCodes(written));
        Map<String, Double> best = new HashMap<>();
        add(categorizer.guess(text, analyses), 1, best);
        if (analyses.withoutAddress(text).length() > LONGEST_WHOLE) {
            passages(text).forEach(passage -> add(categorizer.guess(passage, analyses), PASSAGE_WEIGHT, best));
        }
        return best;
    }

    private static void add(Categorizer.Guesses found, double weight, Map<String, Double> best) {
        found.guesses().forEach(guess -> best.merge(guess.category(), weight * guess.probability(), Math::max));
    }

    /** Each clause begins a passage, which takes further clauses until it is long enough. */
    private static List<String> passages(String text) {
        List<String> clauses =
                Clauses.of(text).stream().map(PlainText::withoutAddress).toList();
        List<String> passages = new ArrayList<>();
        for (int first = 0; first < clauses.size(); first++) {
            StringBuilder passage = new StringBuilder();
            for (int next = first; next < clauses.size() && passage.length() < SHORTEST_PASSAGE; next++) {
                passage.append(clauses.get(next));
            }
            passages.add(passage.toString());
        }
        passages.removeIf(passage -> passage.length() < SHORTEST_PASSAGE);
        return passages;
    }
}
