package org.bandeng.nlu;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.bandeng.chinese.EnglishText;
import org.bandeng.chinese.Excerpt;

/** Classifies English text with the trainer of the Chinese categories. The build trains it for the packaged examples. */
public final class EnglishClassifier {

    private static final int MAX_LENGTH = 900;

    /** It keeps the labels apart from the Chinese ones, whose training would otherwise start from this model. */
    private static final String PREFIX = "en:";

    private final CharacterModel model;

    /** @param examples sentences by label; with other ones than the packaged, training takes some seconds */
    public EnglishClassifier(Map<String, List<String>> examples) {
        model = TrainedModels.shipped()
                .find(key(examples))
                .orElseGet(() -> CharacterModel.train(hashed(examples), false));
    }

    static UUID key(Map<String, List<String>> examples) {
        return TrainedModels.key(PREFIX + new TreeMap<>(examples));
    }

    static Map<String, List<String>> hashed(Map<String, List<String>> examples) {
        return examples.entrySet().stream()
                .collect(Collectors.toMap(
                        label -> PREFIX + label.getKey(),
                        label -> label.getValue().stream()
                                .map(EnglishText::hashed)
                                .toList()));
    }

    /** Returns the probability of each label. */
    public Map<String, Double> probabilities(String text) {
        return model
                .probabilities(EnglishText.hashed(Excerpt.start(PlainText.withoutCodes(text), MAX_LENGTH)))
                .entrySet()
                .stream()
                .collect(Collectors.toMap(label -> label.getKey().substring(PREFIX.length()), Map.Entry::getValue));
    }

    /** Returns the labels, the likeliest first. */
    public List<Analysis.Guess> guesses(String text) {
        return Categorizer.ordered(probabilities(text));
    }
}
