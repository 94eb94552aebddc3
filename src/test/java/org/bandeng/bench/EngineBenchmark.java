package org.bandeng.bench;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.concurrent.TimeUnit;
import org.bandeng.conversation.state.DialogJson;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Variables;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.publishing.DialogRelease;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The cost of one turn: reading the words, running the engine, writing the state out and reading it back. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
public class EngineBenchmark {

    private final DialogRelease release = DialogRelease.read(Path.of("dialogs").toAbsolutePath());
    private final LocalDateTime now = LocalDateTime.of(2026, 11, 24, 10, 0);
    private final Variables variables = release.variables("幸福里社区", null, now);
    private final MessageReader reader = new MessageReader(release.understanding(), FileDirectory.demo(), null, now);
    private final Input.Words opening = reader.words("灯不亮", "", null);
    private final ConversationState asked = DialogEngine.turn(
                    release.scripts(), ConversationState.EMPTY, opening, variables)
            .state();
    private final Input.Words place = reader.words("3号楼2单元", "", null);
    private final ConversationState askedAgain =
            DialogEngine.turn(release.scripts(), asked, place, variables).state();
    private final Input.Words lamp = reader.words("路登", "", null);
    private final String written = DialogJson.write(askedAgain);

    /** The first words of a resident begin a script, which asks where. */
    @Benchmark
    public EngineResult begin() {
        return DialogEngine.turn(release.scripts(), ConversationState.EMPTY, opening, variables);
    }

    /** A place is answered, the next question is asked. */
    @Benchmark
    public EngineResult answerWithAPlace() {
        return DialogEngine.turn(release.scripts(), asked, place, variables);
    }

    /** A choice is answered by a word that only sounds right; a condition follows. */
    @Benchmark
    public EngineResult answerWithAChoiceBySound() {
        return DialogEngine.turn(release.scripts(), askedAgain, lamp, variables);
    }

    /** A step back and the same question again. */
    @Benchmark
    public EngineResult goBack() {
        return DialogEngine.turn(
                release.scripts(),
                askedAgain,
                new Input.Command(Input.Command.Type.BACK, Input.Words.of("上一步")),
                variables);
    }

    /** The state as it lies in Redis between two turns. */
    @Benchmark
    public ConversationState readAndWriteTheState() {
        return DialogJson.readState(DialogJson.write(DialogJson.readState(written)));
    }

    /** What is read out of words before the engine hears them. */
    @Benchmark
    public Input.Words readTheWords() {
        return reader.words("3号楼2单元", "", null);
    }
}
