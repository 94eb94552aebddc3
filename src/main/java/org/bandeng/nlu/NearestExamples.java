package org.bandeng.nlu;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A nearest-neighbour classifier over sentence embeddings. It recognises paraphrases that the character model misses. */
public final class NearestExamples {

    /** The number of neighbours that vote; chosen among 8, 10, 12 and 16. */
    private static final int NEIGHBOURS = 12;

    /** Controls how fast a vote decays with distance; chosen among 0.02, 0.04, 0.05 and 0.06. */
    private static final double TEMPERATURE = 0.05;

    /** The initial vote for every label, so that a few neighbours cannot give certainty. */
    private static final double PRIOR_VOTE = 0.05;

    /** Class balancing as in {@link CharacterModel}: 0 weights all examples equally, 1 weights all labels equally. */
    private static final double BALANCE = 0.5;

    private final EmbeddingIndex index;
    private final List<String> labels = new ArrayList<>();

    /** These identify the sentences, which themselves would take several megabytes. */
    private final int[] textHashes;

    private final Map<String, Double> weights = new HashMap<>();

    /** @param sentences by label */
    public NearestExamples(Map<String, List<String>> sentences) {
        List<String> examples = new ArrayList<>();
        // Which of two equally near examples votes must not depend on the order of a map.
        new TreeMap<>(sentences)
                .forEach((label, each) -> each.forEach(sentence -> {
                    examples.add(PlainText.withoutAddress(sentence));
                    labels.add(label);
                }));
        textHashes = examples.stream().mapToInt(String::hashCode).toArray();
        sentences.forEach((label, each) -> {
            double share = (double) examples.size() / (sentences.size() * Math.max(1, each.size()));
            weights.put(label, Math.pow(share, BALANCE));
        });
        index = new EmbeddingIndex(examples, SentenceEncoder.shipped()::encode);
    }

    /** Returns the probability of each label; they sum to 1. */
    public Map<String, Double> probabilities(String sentence, TextAnalyses analyses) {
        return analyses.once(this, analyses.withoutAddress(sentence), () -> vote(analyses.meaning(sentence)));
    }

    private Map<String, Double> vote(SentenceEmbedding meaning) {
        List<EmbeddingIndex.Match> nearest = index.nearest(meaning, NEIGHBOURS);
        double best = nearest.stream()
                .mapToDouble(EmbeddingIndex.Match::similarity)
                .max()
                .orElse(0);
        Map<String, Double> says = new HashMap<>();
        weights.keySet().forEach(label -> says.put(label, PRIOR_VOTE));
        nearest.forEach(each -> says.merge(
                labels.get(each.position()),
                weights.getOrDefault(labels.get(each.position()), 1.0)
                        * Math.exp((each.similarity() - best) / TEMPERATURE),
                Double::sum));
        double sum = says.values().stream().mapToDouble(Double::doubleValue).sum();
        says.replaceAll((label, say) -> say / sum);
        return says;
    }

    /**
     * Returns whether an example outside the category reaches a similarity.
     *
     * @param besides sentences of the category that also count as outside, without addresses
     */
    public boolean hasOutside(String category, Set<String> besides, SentenceEmbedding vector, double similarity) {
        Set<Integer> hashes = besides.stream().map(String::hashCode).collect(Collectors.toSet());
        return index.similar(vector, similarity).stream()
                .map(EmbeddingIndex.Match::position)
                .anyMatch(position -> !labels.get(position).equals(category) || hashes.contains(textHashes[position]));
    }
}
