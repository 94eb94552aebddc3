package org.bandeng.interpreter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.learned.CommandModel;
import org.bandeng.interpreter.learned.CommandModelTrainer;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.publishing.DialogRelease;

/** Trains the interpreter that comes with the program, for {@code bin/train}. That takes about three minutes. */
final class InterpreterTrainer {

    private InterpreterTrainer() {}

    public static void main(String... arguments) throws IOException {
        DialogRelease release = DialogRelease.read(Path.of("dialogs"));
        MessageReader reader = new MessageReader(
                release.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));
        Queue<String> leftOut = new ConcurrentLinkedQueue<>();
        new CommandModelTrainer(release.scripts(), release.notices(), reader, UnaryOperator.identity())
                .train(LabelledTurn.shipped(), turn -> leftOut.add(turn.toJson()))
                .write(Path.of("src/main/resources", CommandModel.FILE));
        Path list = Files.write(
                Path.of("target/left-out.jsonl"), leftOut.stream().sorted().toList());
        System.out.printf(
                "%d turns were left out, because their situation or their clauses do not allow their commands: %s%n",
                leftOut.size(), list);
    }
}
