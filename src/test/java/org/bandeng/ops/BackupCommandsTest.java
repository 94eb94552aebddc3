package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the command lines that must neither back up nor restore anything. */
class BackupCommandsTest {

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(strings = {"--server.port=80", "--restore a.zip", "check restore"})
    void otherCommandsAreLeftAlone(String line) {
        assertThat(run(line)).isEmpty();
        assertThat(printed.size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "restore --replace", "restore a.zip b.zip", "--bandeng.data-dir=data backup"})
    void anythingButOneFileIsAUsageError(String line) {
        assertThat(run(line)).contains(2);
        assertThat(printed.toString(StandardCharsets.UTF_8)).startsWith("Say which file");
    }

    private Optional<Integer> run(String line) {
        return BackupCommands.run(new PrintStream(printed, true, StandardCharsets.UTF_8), line.split(" ", -1));
    }
}
