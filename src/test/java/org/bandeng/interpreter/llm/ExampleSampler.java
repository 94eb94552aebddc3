package org.bandeng.interpreter.llm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.learned.LabelledTurn;

/** Draws the labelled turns that the jar holds for the language model's prompts, for {@code bin/train}. */
final class ExampleSampler {

    /** A reading with n turns keeps this many times the root of n, so that rare readings keep all of theirs. */
    private static final int FACTOR = 10;

    private ExampleSampler() {}

    public static void main(String... arguments) throws IOException {
        Map<List<String>, List<LabelledTurn>> byReading = LabelledTurn.shipped().stream()
                .filter(TurnExamples::isUsable)
                .collect(Collectors.groupingBy(
                        turn -> turn.commands().stream().map(Label::name).toList()));
        Files.write(
                Path.of("src/main/resources", TurnExamples.FILE),
                byReading.values().stream()
                        .flatMap(ExampleSampler::draw)
                        .sorted()
                        .toList());
    }

    /** A hash decides, so that a few new turns change only a few lines. */
    private static Stream<String> draw(List<LabelledTurn> turns) {
        return turns.stream()
                .map(turn ->
                        new LabelledTurn("", "", turn.situation(), turn.message(), turn.commands(), List.of(), null))
                .map(LabelledTurn::toJson)
                .distinct()
                .sorted(Comparator.comparingInt(String::hashCode))
                .limit(Math.round(FACTOR * Math.sqrt(turns.size())));
    }
}
