package org.bandeng.media;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the limits on an external command, which a malicious file could compromise. */
@Tag(Tags.FAULTS)
class CommandSandboxTest {

    private final CommandSandbox shell = new CommandSandbox("sh");

    @TempDir
    private Path folder;

    @Test
    void aCommandCanReadAndWriteItsFolder() throws IOException {
        Files.writeString(folder.resolve("photo"), "a cat");

        shell.run(folder, 5, "-c", "cat %1$s/photo > %1$s/out".formatted(folder));

        assertThat(folder.resolve("out")).hasContent("a cat");
    }

    @Test
    void aCommandCannotReadTheApplicationsFiles() throws IOException {
        assumeTrue(shell.isIsolated(), "bubblewrap is installed and allowed");
        Path key = Files.writeString(Files.createTempFile(Path.of("target"), "key", ""), "secret");

        shell.run(folder, 5, "-c", "cat %s > %s/out".formatted(key.toAbsolutePath(), folder));

        assertThat(folder.resolve("out")).isEmptyFile();
    }

    @Test
    void aCommandHasAMemoryLimit() throws IOException {
        shell.run(folder, 5, "-c", "ulimit -v > %s/out".formatted(folder));

        assertThat(folder.resolve("out")).content().isEqualToIgnoringWhitespace("1048576");
    }

    @Test
    void aCommandIsStoppedAfterItsTimeout() {
        assertThatThrownBy(() -> shell.run(folder, 1, "-c", "while :; do :; done"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("longer than 1 s");
    }
}
