package org.bandeng.bench;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.publishing.DialogRelease;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The cost of deciding what one message means. The messages are so many that no cache holds their analysis. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 16, time = 5) // On two cores the compiler needs a minute for this much code.
@Measurement(iterations = 8, time = 4)
public class InterpreterBenchmark {

    private final DialogRelease release = DialogRelease.read(Path.of("dialogs").toAbsolutePath());
    private final MessageReader reader = new MessageReader(
            release.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));
    private final List<LabelledTurn> turns = new ArrayList<>(LabelledTurn.shipped());
    private final List<Situation> situations = new ArrayList<>();
    private int next;

    @Setup
    public void mixTheAuthors() {
        Collections.shuffle(turns, new Random(1));
        turns.forEach(
                turn -> situations.add(turn.situation().toSituation(release.scripts(), release.notices(), reader)));
    }

    /** Reads the message, scores its commands and lets the policy decide. */
    @Benchmark
    public Decision interpret() {
        int at = next++ % turns.size();
        LabelledTurn turn = turns.get(at);
        Situation situation = situations.get(at);
        Message message = Message.read(reader, turn.message(), "", release.scripts(), situation.dialog());
        return new CommandPolicy(
                        situation, message, LearnedInterpreter.shipped().read(situation, message))
                .decide();
    }
}
