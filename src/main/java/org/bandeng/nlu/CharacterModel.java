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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Classifies text by logistic regression over character n-grams. Takes a few microseconds per message. */
public final class CharacterModel {

    /** The inverse regularisation strength; chosen among 5, 10, 20 and 50 on residents' messages. */
    static final double COST = 10;

    /** Class balancing: 0 weights all examples equally, 1 weights all labels equally. */
    private static final double BALANCE = 0.5;

    private static final double TOLERANCE = 0.01;

    /** One new example among thousands changes the gradient by less than {@link #TOLERANCE}, so the solver would not take a step. */
    private static final double RETRAINING_TOLERANCE = 0.001;

    /** Below this margin, a probability of 5 %, a label has nothing to learn from another label's new example. */
    private static final double UNRELATED = -3;

    private final List<String> labels;
    private final List<ExampleHashes> trainedOn;
    private final LinearModel margins;

    private CharacterModel(List<String> labels, List<ExampleHashes> trainedOn, LinearModel margins) {
        this.labels = labels;
        this.trainedOn = trainedOn;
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
     * Trains a new model, starting from this model's weights. Labels that the changes do not affect keep their weights.
     *
     * @param examples sentences by label
     */
    CharacterModel retrain(Map<String, List<String>> examples, boolean extended) {
        return train(examples, extended, COST, this);
    }

    /** Counts how many of the given labels this model has. */
    int sharedLabels(Set<String> others) {
        return (int) labels.stream().filter(others::contains).count();
    }

    /** @param cost the inverse regularisation strength */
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
        // The solver stops early, so the rounding of its sums, and with it the order of the examples, shows in the
        // weights.
        ordered.forEach((label, each) -> each.stream().sorted().forEachOrdered(sentence -> {
            sentences.add(PlainText.withoutAddress(sentence));
            targets.add(labels.indexOf(label));
        }));
        // Most extended terms occur only once and would waste memory.
        TfIdf terms = TfIdf.of(sentences, extended ? 2 : 1, extended);
        List<ExampleHashes> trainedOn =
                ordered.values().stream().map(ExampleHashes::of).toList();
        if (labels.size() < 2) {
            return new CharacterModel(labels, trainedOn, LinearModel.of(terms, 0, label -> new double[0]));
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
        // Two labels need one output; more labels need one each. Train them one by one, because all at once do not fit
        // into a 256 MB heap.
        boolean two = labels.size() == 2;
        Linear.disableDebugOutput();
        CharacterModel warm = start != null && start.labels.size() > 2 && !two ? start : null;
        Set<String> unaffected = warm == null ? Set.of() : warm.unaffectedLabels(ordered);
        return new CharacterModel(labels, trainedOn, LinearModel.of(terms, two ? 1 : labels.size(), label -> {
            double[] before =
                    warm == null ? null : warm.margins.weightsFor(terms, warm.labels.indexOf(labels.get(label)));
            if (before != null && unaffected.contains(labels.get(label))) {
                return before;
            }
            problem.y = targets.stream()
                    .mapToDouble(target -> target == label ? 1 : -1)
                    .toArray();
            Parameter parameter =
                    new Parameter(SolverType.L2R_LR, cost, start == null ? TOLERANCE : RETRAINING_TOLERANCE);
            parameter.setWeights(new double[] {weights[label], two ? weights[1] : 1}, new int[] {1, -1});
            if (before != null) {
                parameter.setInitSol(before);
            }
            return Linear.train(problem, parameter).getFeatureWeights();
        }));
    }

    /** Returns the labels that have the same examples as before and would not claim a new example of another label. */
    Set<String> unaffectedLabels(Map<String, List<String>> examples) {
        Set<String> unaffected = new HashSet<>(labels);
        examples.forEach((label, sentences) -> {
            ExampleHashes before = labels.contains(label) ? trainedOn.get(labels.indexOf(label)) : ExampleHashes.NONE;
            if (!before.matches(sentences)) {
                unaffected.remove(label);
                sentences.stream().filter(each -> !before.contains(each)).forEach(added -> {
                    float[] outputs = margins.outputs(PlainText.withoutAddress(added));
                    unaffected.removeIf(other -> outputs[labels.indexOf(other)] > UNRELATED);
                });
            }
        });
        return unaffected;
    }

    /** Gives more weight to a label with few examples, because it is not equally rare in real messages. */
    private static double weight(int examples, int all, int labels) {
        return Math.pow((double) all / (labels * Math.max(1, examples)), BALANCE);
    }

    private static Feature[] features(TfIdf.Weights weights, int terms) {
        Feature[] features = new Feature[weights.terms().length + 1];
        for (int i = 0; i < weights.terms().length; i++) {
            // liblinear counts from 1.
            features[i] = new FeatureNode(weights.terms()[i] + 1, weights.values()[i]);
        }
        // The bias feature, which learns how common each label is.
        features[features.length - 1] = new FeatureNode(terms + 1, 1);
        return features;
    }

    /** Returns the probability of each label; they sum to 1. All are equal if the text has no known character. */
    public Map<String, Double> probabilities(String text) {
        return probabilitiesOfPlain(PlainText.withoutAddress(text));
    }

    /** Scores a text that is without addresses already. */
    Map<String, Double> probabilitiesOfPlain(String plain) {
        float[] outputs = margins.outputs(plain);
        double[] shares = new double[labels.size()];
        double sum = 0;
        for (int i = 0; i < shares.length; i++) {
            // A model with two labels has only one output.
            shares[i] = Math.exp(i < outputs.length ? outputs[i] : 0);
            sum += shares[i];
        }
        Map<String, Double> byLabel = new HashMap<>();
        for (int i = 0; i < shares.length; i++) {
            byLabel.put(labels.get(i), shares[i] / sum);
        }
        return byLabel;
    }

    /** Returns the share of a plain text's character pairs that occur in the examples, from 0 to 1. */
    double knownPairShare(String plain) {
        return margins.knownPairShare(plain);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(labels.size());
        for (String label : labels) {
            out.writeUTF(label);
        }
        for (ExampleHashes examples : trainedOn) {
            examples.write(out);
        }
        margins.write(out);
    }

    static CharacterModel read(DataInputStream in) throws IOException {
        String[] labels = new String[in.readInt()];
        for (int i = 0; i < labels.length; i++) {
            labels[i] = in.readUTF();
        }
        List<ExampleHashes> trainedOn = new ArrayList<>();
        while (trainedOn.size() < labels.length) {
            trainedOn.add(ExampleHashes.read(in));
        }
        return new CharacterModel(List.of(labels), trainedOn, LinearModel.read(in));
    }
}
