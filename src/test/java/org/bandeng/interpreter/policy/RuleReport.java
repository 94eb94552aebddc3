package org.bandeng.interpreter.policy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.learned.CommandModel;
import org.bandeng.interpreter.learned.CommandModelTrainer;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.Labeller;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.interpreter.reading.Recognizer;
import org.bandeng.studio.evaluation.TurnScores;
import org.jspecify.annotations.Nullable;

/** Lists for each rule the labelled turns that get better or worse without it. {@code bin/train rules} runs it. */
record RuleReport(List<Change> changes) {

    /** What leaving a rule out does to a decision. */
    enum Effect {
        WORSE,
        BETTER,
        /** The labels do not tell: they have no place, category or telephone number, or both decisions are wrong. */
        OTHER
    }

    record Change(Rule rule, Effect effect, LabelledTurn turn) {}

    /** A model is nearly always right about its own training turns, so a new one is trained without a fifth of the conversations. */
    public static void main(String... arguments) throws IOException {
        Map<Boolean, List<LabelledTurn>> unseen = LabelledTurn.shipped().stream()
                .collect(Collectors.partitioningBy(
                        turn -> Math.floorMod(String.valueOf(turn.group()).hashCode(), 5) == 0));
        List<LabelledTurn> measured = unseen.getOrDefault(true, List.of());
        CommandModel model = new CommandModelTrainer(
                        ForcedReadings.RELEASE.scripts(),
                        ForcedReadings.RELEASE.notices(),
                        ForcedReadings.READER,
                        UnaryOperator.identity())
                .train(unseen.getOrDefault(false, List.of()), _ -> {});
        RuleReport report = of(measured, new LearnedInterpreter(new Labeller(model)));
        Path list = Files.write(Path.of("target/rules.tsv"), report.lines());
        System.out.printf("%s%nOf %d turns. %s lists them.%n", report.table(), measured.size(), list);
    }

    static RuleReport of(List<LabelledTurn> turns, LearnedInterpreter interpreter) {
        return new RuleReport(turns.parallelStream()
                .flatMap(turn -> changes(turn, interpreter).stream())
                .toList());
    }

    private static List<Change> changes(LabelledTurn labelled, LearnedInterpreter interpreter) {
        ForcedReadings read = ForcedReadings.of(labelled.situation(), labelled.message());
        List<Interpretation> readings = new ArrayList<>(Recognizer.read(read.situation(), read.message(), List.of()));
        if (!Interpretation.isSettledBy(readings)) {
            readings.removeIf(reading -> !reading.isExact());
            readings.addAll(interpreter.read(read.situation(), read.message()));
        }
        Turn start = Turn.of(read.situation(), read.message(), readings);
        Turn usual = without(null, start);
        boolean right = isRight(labelled, usual);
        List<Change> changes = new ArrayList<>();
        Turn turn = start;
        for (Rule rule : Rule.values()) {
            Turn next = rule.applyTo(turn);
            Turn other = isSame(next, turn) ? usual : without(rule, start);
            if (!isSame(other, usual)) {
                Effect effect = isRight(labelled, other) == right ? Effect.OTHER : right ? Effect.WORSE : Effect.BETTER;
                changes.add(new Change(rule, effect, labelled));
            }
            turn = next;
        }
        return changes;
    }

    private static Turn without(@Nullable Rule leftOut, Turn start) {
        Turn turn = start;
        for (Rule rule : Rule.values()) {
            turn = rule == leftOut ? turn : rule.applyTo(turn);
        }
        return turn;
    }

    private static boolean isSame(Turn one, Turn other) {
        return one.decision().isLike(other.decision()) && one.attempts().equals(other.attempts());
    }

    /** Beyond what {@code eval} compares, the number of new tickets counts, and which of them are for today. */
    private static boolean isRight(LabelledTurn labelled, Turn turn) {
        List<Boolean> today = turn.decision()
                .each(DialogCommand.Start.class)
                .filter(turn::startsReport)
                .flatMap(start -> start.requests().stream())
                .map(Input.Words::today)
                .toList();
        return labelled.readings().stream()
                .filter(labels -> TurnScores.means(
                        turn.decision(), labels, turn.situation().scripts()))
                .anyMatch(labels -> today.isEmpty()
                        || today.equals(labels.stream()
                                .filter(Label::isReport)
                                .map(label -> label.kind().equals("today") || label.isOutage())
                                .toList()));
    }

    long count(Rule rule, Effect effect) {
        return changes.stream()
                .filter(change -> change.rule() == rule && change.effect() == effect)
                .count();
    }

    String table() {
        return Stream.of(Rule.values())
                .map(rule -> "| `%s` | %d | %d | %d |\n"
                        .formatted(
                                rule.code(),
                                count(rule, Effect.WORSE),
                                count(rule, Effect.BETTER),
                                count(rule, Effect.OTHER)))
                .collect(Collectors.joining(
                        "", "| Without | Worse | Better | Other |\n| --- | --- | --- | --- |\n", ""));
    }

    List<String> lines() {
        return changes.stream()
                .map(change -> "%s\t%s\t%s"
                        .formatted(
                                change.rule().code(),
                                change.effect(),
                                change.turn().toJson()))
                .sorted()
                .toList();
    }
}
