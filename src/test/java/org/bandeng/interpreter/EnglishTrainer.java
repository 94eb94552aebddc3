package org.bandeng.interpreter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.english.EnglishWords;
import org.bandeng.interpreter.learned.CommandModel;
import org.bandeng.interpreter.learned.CommandModelTrainer;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.nlu.EnglishClassifier;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.EnglishCategories;

/** Trains the interpreter for English. {@code bin/train} runs it. */
public final class EnglishTrainer {

    private EnglishTrainer() {}

    public static void main(String... arguments) throws IOException {
        DialogRelease release = DialogRelease.read(Path.of("dialogs"));
        // The turns repeat the examples of the categories. A model that knew them all would be surer than it is of a
        // resident's words.
        Map<String, List<String>> half = new HashMap<>(EnglishCategories.examples(release.scripts()));
        half.replaceAll((label, all) -> IntStream.range(0, all.size())
                .filter(i -> i % 2 == 0)
                .mapToObj(all::get)
                .toList());
        EnglishClassifier categories = new EnglishClassifier(half);
        MessageReader reader = new MessageReader(
                release.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));
        Queue<String> leftOut = new ConcurrentLinkedQueue<>();
        new CommandModelTrainer(
                        release.scripts(),
                        release.notices(),
                        reader,
                        own -> EnglishWords.reader(own, release.notices(), categories))
                .train(LabelledTurn.english(), turn -> leftOut.add(turn.toJson()))
                .write(Path.of("src/main/resources", CommandModel.ENGLISH_FILE));
        Path list = Files.write(
                Path.of("target/left-out-english.jsonl"),
                leftOut.stream().sorted().toList());
        System.out.printf("%d English turns were left out: %s%n", leftOut.size(), list);
    }
}
