package org.bandeng.nlu;

import de.bwaldvogel.liblinear.Feature;
import de.bwaldvogel.liblinear.FeatureNode;
import de.bwaldvogel.liblinear.Linear;
import de.bwaldvogel.liblinear.Parameter;
import de.bwaldvogel.liblinear.Problem;
import de.bwaldvogel.liblinear.SolverType;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tells how probable each label of a text is by logistic regression over its characters. Reads a message in some microseconds. */
final class CharacterModel {

    /** How closely the examples are followed; chosen among 5, 10, 20 and 50 on residents' messages. */
    private static final double COST = 10;

    /** 0: examples count alike; 1: labels count alike. */
    private static final double BALANCE = 0.5;

    private static final double TOLERANCE = 0.01;

    private final List<String> labels;
    private final LinearModel margins;

    private CharacterModel(List<String> labels, LinearModel margins) {
        this.labels = labels;
        this.margins = margins;
    }

    /**
     * Trains a model; takes up to some seconds of one core.
     *
     * @param examples sentences by label
     * @param extended whether triples, pairs with a gap and pairs of syllables are terms, too
     */
    static CharacterModel train(Map<String, List<String>> examples, boolean extended) {
        return train(examples, extended, COST);
    }

    /**
     * Trains a model that begins with the weights of this one. With examples of which this one knows most, that takes a quarter of the
     * time and comes to the same end.
     *
     * @param examples sentences by label
     */
    CharacterModel retrain(Map<String, List<String>> examples, boolean extended) {
        return train(examples, extended, COST, this);
    }

    /** How many of these labels it tells apart. */
    int sharedLabels(Set<String> others) {
        return (int) labels.stream().filter(others::contains).count();
    }

    /** @param cost how closely the examples are followed */
    static CharacterModel train(Map<String, List<String>> examples, boolean extended, double cost) {
        return train(examples, extended, cost, null);
    }

    private static CharacterModel train(
            Map<String, List<String>> examples, boolean extended, double cost, @Nullable CharacterModel start) {
        Map<String, List<String>> ordered = new TreeMap<>(examples);
        ordered.values().removeIf(List::isEmpty);
        List<String> labels = List.copyOf(ordered.keySet());
        List<String> sentences = new ArrayList<>();
        List<Integer> targets = new ArrayList<>();
        ordered.forEach((label, each) -> each.forEach(sentence -> {
            sentences.add(PlainText.withoutAddress(sentence));
            targets.add(labels.indexOf(label));
        }));
        // Most extended terms occur once; they would only fill the memory.
        TfIdf terms = TfIdf.of(sentences, extended ? 2 : 1, extended);
        if (labels.size() < 2) {
            return new CharacterModel(labels, LinearModel.of(terms, 0, label -> new double[0]));
        }
        Problem problem = new Problem();
        problem.l = sentences.size();
        problem.n = terms.size() + 1;
        problem.bias = 1;
        problem.x = sentences.stream()
                .map(sentence -> features(terms.weights(sentence), terms.size()))
                .toArray(Feature[][]::new);
        double[] weights = ordered.values().stream()
                .mapToDouble(each -> weight(each.size(), sentences.size(), labels.size()))
                .toArray();
        // One margin tells two labels apart; more have one each.
        // They are trained one by one: all at once do not fit into a heap of 256 MB.
        boolean two = labels.size() == 2;
        Linear.disableDebugOutput();
        return new CharacterModel(labels, LinearModel.of(terms, two ? 1 : labels.size(), label -> {
            problem.y = targets.stream()
                    .mapToDouble(target -> target == label ? 1 : -1)
                    .toArray();
            Parameter parameter = new Parameter(SolverType.L2R_LR, cost, TOLERANCE);
            parameter.setWeights(new double[] {weights[label], two ? weights[1] : 1}, new int[] {1, -1});
            if (start != null && start.labels.size() > 2 && !two) {
                parameter.setInitSol(start.margins.weightsFor(terms, start.labels.indexOf(labels.get(label))));
            }
            return Linear.train(problem, parameter).getFeatureWeights();
        }));
    }

    /** A label with few examples is not as much rarer among residents. */
    private static double weight(int examples, int all, int labels) {
        return Math.pow((double) all / (labels * Math.max(1, examples)), BALANCE);
    }

    private static Feature[] features(TfIdf.Weights weights, int terms) {
        Feature[] features = new Feature[weights.terms().length + 1];
        for (int i = 0; i < weights.terms().length; i++) {
            // liblinear counts from 1.
            features[i] = new FeatureNode(weights.terms()[i] + 1, weights.values()[i]);
        }
        // How common each label is.
        features[features.length - 1] = new FeatureNode(terms + 1, 1);
        return features;
    }

    /** How probable each label is; together 1. Without a character that an example has, all are equal. */
    Map<String, Double> probabilities(String text) {
        String plain = PlainText.withoutAddress(text);
        float[] outputs = margins.outputs(plain);
        double[] shares = new double[labels.size()];
        for (int i = 0; i < shares.length; i++) {
            // One margin tells two labels apart.
            shares[i] = Math.exp(i < outputs.length ? outputs[i] : 0);
        }
        double sum = Arrays.stream(shares).sum();
        Map<String, Double> byLabel = new HashMap<>();
        for (int i = 0; i < shares.length; i++) {
            byLabel.put(labels.get(i), shares[i] / sum);
        }
        return byLabel;
    }

    /** The part of a text's pairs of characters that some example has, from 0 to 1. */
    double known(String text) {
        return margins.known(PlainText.withoutAddress(text));
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(labels.size());
        for (String label : labels) {
            out.writeUTF(label);
        }
        margins.write(out);
    }

    static CharacterModel read(DataInputStream in) throws IOException {
        String[] labels = new String[in.readInt()];
        for (int i = 0; i < labels.length; i++) {
            labels[i] = in.readUTF();
        }
        return new CharacterModel(List.of(labels), LinearModel.read(in));
    }
}
