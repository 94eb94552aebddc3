package org.bandeng.interpreter.learned;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Scripts;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Label;

/**
 * Trains a {@link CommandModel} on labelled turns. It raises the total probability of a turn's acceptable readings, with AdaGrad.
 * The same turns always give the same model.
 *
 * @param reader reads the turns' places with the directory that they were written for
 */
public record CommandModelTrainer(
        Scripts scripts, NotificationTexts texts, MessageReader reader, UnaryOperator<MessageReader> language) {

    private static final int EPOCHS = 5;

    /** The result is the average over this many last epochs. The last weights alone depend on which turns came last. */
    private static final int AVERAGED_EPOCHS = 3;

    private static final float RATE = 0.25f;

    /** Keeps the first steps of a rare feature small. */
    private static final float DAMPING = 0.02f;

    /** The share of a part's letters that each step hides, so that the model relies on no single word. */
    private static final double DROPOUT = 0.3;

    /** Smaller errors are ignored. That saves most of the time and leaves most weights at zero. */
    private static final double LEAST_ERROR = 0.003;

    /** A turn with the features of all its readings, and the acceptable ones among them. */
    private record Example(Lattice lattice, List<Distribution.Path> right, double weight) {}

    /** Takes the gradient of one weight. */
    private interface Step {
        void apply(int index, float gradient);
    }

    /**
     * Trains a new model.
     *
     * @param leftOut gets, on any thread, each turn whose situation does not offer its commands, or whose words are cut elsewhere
     */
    public CommandModel train(List<LabelledTurn> turns, Consumer<LabelledTurn> leftOut) {
        List<Label> kinds = turns.stream()
                .flatMap(turn -> turn.readings().stream().flatMap(List::stream))
                .map(label -> new Label(label.verb(), label.kind(), "", ""))
                .distinct()
                .sorted(Comparator.comparing(Label::name))
                .toList();
        List<Example> examples = new ArrayList<>(turns.parallelStream()
                .flatMap(turn -> {
                    Optional<Example> example = example(turn, kinds);
                    if (example.isEmpty()) {
                        leftOut.accept(turn);
                    }
                    return example.stream();
                })
                .toList());

        float[] weights = new float[CommandModel.SIZE];
        float[] squares = new float[CommandModel.SIZE];
        CommandModel model = new CommandModel(kinds, index -> weights[index], digest(turns));
        float[] averages = new float[CommandModel.SIZE];
        Random random = new Random(1);
        int left = EPOCHS * examples.size();
        for (int epoch = 0; epoch < EPOCHS; epoch++) {
            Collections.shuffle(examples, random);
            for (Example example : examples) {
                // The share of the averaged steps that a change made now takes part in.
                float share = Math.min(1, (float) left-- / (AVERAGED_EPOCHS * examples.size()));
                learn(model, withDropout(example, random), (index, gradient) -> {
                    squares[index] += gradient * gradient;
                    float change = RATE * gradient / (float) Math.sqrt(squares[index] + DAMPING);
                    weights[index] -= change;
                    averages[index] -= share * change;
                });
            }
        }
        return new CommandModel(kinds, index -> averages[index], model.trainedOn());
    }

    /** Returns a digest by which a test can tell whether the shipped model is out of date. */
    public static String digest(List<LabelledTurn> turns) {
        return UUID.nameUUIDFromBytes(turns.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private Optional<Example> example(LabelledTurn turn, List<Label> kinds) {
        MessageReader own = language.apply(turn.situation().reader(reader).forOneTurn());
        Situation situation = own.mask(turn.situation().toSituation(scripts, texts, own));
        Message message = Message.read(own, turn.message(), "", scripts, situation.dialog());
        Lattice lattice = Lattice.of(situation, message, kinds);
        List<Distribution.Path> right = turn.readings().stream()
                .flatMap(reading -> IntStream.range(0, lattice.splits().size())
                        .mapToObj(split -> path(lattice, split, masked(reading, own), kinds))
                        .flatMap(Optional::stream))
                .distinct()
                .toList();
        return right.isEmpty()
                ? Optional.empty()
                : Optional.of(new Example(lattice, right, Objects.requireNonNullElse(turn.weight(), 1.0)));
    }

    private static List<Label> masked(List<Label> reading, MessageReader reader) {
        return reading.stream()
                .map(label -> label.withWords(reader.mask(label.words())))
                .toList();
    }

    private static Optional<Distribution.Path> path(
            Lattice lattice, int split, List<Label> reading, List<Label> kinds) {
        int[] spans = lattice.splits().get(split);
        if (spans.length != reading.size()) {
            return Optional.empty();
        }
        List<Integer> options = new ArrayList<>();
        for (int i = 0; i < spans.length; i++) {
            Lattice.Span span = lattice.spans().get(spans[i]);
            Label right = reading.get(i);
            if (spans.length > 1
                    && !AnswerPatterns.normalize(span.text()).equals(AnswerPatterns.normalize(right.words()))) {
                return Optional.empty();
            }
            IntStream.range(0, span.size())
                    .filter(option -> LabelledTurn.isSame(right, span.label(option, kinds)))
                    .findFirst()
                    .ifPresent(options::add);
        }
        return options.size() == spans.length
                ? Optional.of(new Distribution.Path(split, options, 0))
                : Optional.empty();
    }

    private static Example withDropout(Example example, Random random) {
        List<Lattice.Span> spans = example.lattice().spans().stream()
                .map(span -> new Lattice.Span(
                        span.text(),
                        Arrays.stream(span.letters())
                                .filter(hash -> random.nextDouble() >= DROPOUT)
                                .toArray(),
                        span.facts(),
                        span.meaning(),
                        span.targets(),
                        span.options()))
                .toList();
        return new Example(new Lattice(spans, example.lattice().splits()), example.right(), example.weight());
    }

    private static double probabilityOf(Lattice lattice, Distribution of, int split, List<Integer> chosen) {
        double probability = of.splits[split];
        for (int i = 0; i < chosen.size(); i++) {
            probability *= of.options[lattice.splits().get(split)[i]][chosen.get(i)];
        }
        return probability;
    }

    /** Returns for each span and option the probability that the reading contains it. */
    private static double[][] marginals(Lattice lattice, Distribution of) {
        double[] ofSpan = new double[of.options.length];
        for (int split = 0; split < of.splits.length; split++) {
            for (int span : lattice.splits().get(split)) {
                ofSpan[span] += of.splits[split];
            }
        }
        return IntStream.range(0, of.options.length)
                .mapToObj(span -> Arrays.stream(of.options[span])
                        .map(each -> each * ofSpan[span])
                        .toArray())
                .toArray(double[][]::new);
    }

    /** The error of an option is its probability among all readings, less that among the acceptable ones. */
    private static void learn(CommandModel model, Example example, Step step) {
        Lattice lattice = example.lattice();
        Distribution distribution = new Distribution(lattice, model, 1);
        double[][] errors = marginals(lattice, distribution);
        ToDoubleFunction<Distribution.Path> probability =
                path -> probabilityOf(lattice, distribution, path.split(), path.options()) + Double.MIN_NORMAL;
        double right = example.right().stream().mapToDouble(probability).sum();
        for (Distribution.Path path : example.right()) {
            for (int i = 0; i < path.options().size(); i++) {
                errors[lattice.splits().get(path.split())[i]][path.options().get(i)] -=
                        probability.applyAsDouble(path) / right;
            }
        }
        for (int span = 0; span < errors.length; span++) {
            learn(model, lattice.spans().get(span), errors[span], (float) example.weight(), step);
        }
    }

    private static void learn(CommandModel model, Lattice.Span span, double[] errors, float weight, Step step) {
        float[] byColumn = new float[model.columns()];
        for (int option = 0; option < errors.length; option++) {
            int kind = span.kind(option);
            float error = weight * (float) errors[option];
            byColumn[kind] += error;
            byColumn[model.verbColumn(kind)] += error;
            if (span.target(option) >= 0 && Math.abs(error) > LEAST_ERROR) {
                for (int hash : span.targets().get(span.target(option)).features()) {
                    for (int column : new int[] {kind, model.verbColumn(kind), model.sharedColumn()}) {
                        step.apply(model.row(hash) + column, CommandModel.FACT * error);
                    }
                }
            }
        }
        int[] columns = IntStream.range(0, byColumn.length)
                .filter(column -> Math.abs(byColumn[column]) > LEAST_ERROR)
                .toArray();
        if (columns.length > 0) {
            model.forEachFeature(span, (row, value) -> {
                for (int column : columns) {
                    step.apply(row + column, value * byColumn[column]);
                }
            });
        }
    }
}
