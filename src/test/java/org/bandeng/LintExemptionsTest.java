package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LintExemptionsTest {

    @Test
    void eachExemptFileExists() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/lint/exempt.txt")))
                .filteredOn(line -> !Files.isRegularFile(Path.of(line)))
                .as("lines of src/lint/exempt.txt whose file was moved or deleted")
                .isEmpty();
    }
}
