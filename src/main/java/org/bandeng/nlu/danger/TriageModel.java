package org.bandeng.nlu.danger;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bandeng.nlu.CharacterModel;
import org.bandeng.nlu.LabelledSentences;
import org.bandeng.nlu.NearestExamples;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.TrainedModels;

/** Classifies a text by the two labels of {@code understanding/triage.tsv}: what it tells of, and who is hurt. */
public final class TriageModel {

    /** The names of the packaged character models. */
    public static final String FINDINGS = "triage-findings";

    public static final String CASUALTIES = "triage-casualties";
    public static final String HURT = "triage-hurt";

    /** The label for no danger, and for nobody hurt. */
    static final String NONE = "-";

    /** The label of an example that teaches only the other column. */
    private static final String UNKNOWN = "?";

    private static final String EXAMPLES = "understanding/triage.tsv";

    /** The probability from which the character model decides alone. */
    private static final double CERTAIN = 0.99;

    /** The weight of the character model against the embeddings, which overlook a denial. */
    private static final double CHARACTER_WEIGHT = 0.6;

    private TriageModel() {}

    /** Reads the packaged examples by finding: the code of a {@link Hazard}, or a circumstance that {@link HazardRules} names. */
    public static Map<String, List<String>> findingExamples() {
        return labelledIn(1);
    }

    /** Reads the packaged examples by who is hurt. */
    public static Map<String, List<String>> casualtyExamples() {
        return labelledIn(2);
    }

    private static Map<String, List<String>> labelledIn(int column) {
        Map<String, List<String>> examples = new TreeMap<>(LabelledSentences.read(EXAMPLES, column));
        examples.remove(UNKNOWN);
        return examples;
    }

    static Map<String, Double> findings(String text, TextAnalyses analyses) {
        Map<String, Double> byCharacters = analyses.probabilities(Shipped.FINDING_MODEL, text);
        if (PlainText.withoutAddress(text).length() < 2) {
            return Map.of(NONE, 1.0);
        }
        if (byCharacters.values().stream().anyMatch(probability -> probability >= CERTAIN)) {
            return byCharacters;
        }
        Map<String, Double> pooled = new HashMap<>(Shipped.MEANINGS.probabilities(text, analyses));
        pooled.replaceAll((label, byMeaning) -> Math.pow(byMeaning, 1 - CHARACTER_WEIGHT)
                * Math.pow(byCharacters.getOrDefault(label, 0.0), CHARACTER_WEIGHT));
        double sum = pooled.values().stream().mapToDouble(Double::doubleValue).sum();
        pooled.replaceAll((label, share) -> share / sum);
        return Collections.unmodifiableMap(pooled);
    }

    /** Returns the probability that the text says that somebody is hurt or unwell. */
    static double hurt(String text, TextAnalyses analyses) {
        return analyses.probabilities(Shipped.HURT_MODEL, text).getOrDefault(HURT, 0.0);
    }

    /** Returns the probability that the casualty is not the writer alone, given that there is one. */
    static double other(String text, TextAnalyses analyses) {
        return analyses.probabilities(Shipped.CASUALTY_MODEL, text).getOrDefault("other", 0.0);
    }

    private static final class Shipped {
        static final CharacterModel FINDING_MODEL = TrainedModels.shipped().named(FINDINGS);
        static final CharacterModel CASUALTY_MODEL = TrainedModels.shipped().named(CASUALTIES);
        static final CharacterModel HURT_MODEL = TrainedModels.shipped().named(HURT);
        static final NearestExamples MEANINGS = new NearestExamples(findingExamples());
    }
}
