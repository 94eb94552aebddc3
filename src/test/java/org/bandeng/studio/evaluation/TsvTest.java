package org.bandeng.studio.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TsvTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text\tlabel\n灯坏了\tlighting",
                "\uFEFFtext\tlabel\r\n灯坏了\tlighting\r\n",
                "label\ttext\nlighting\t灯坏了",
                "text\tlabel\n\n 灯坏了 \tlighting\n\t\n"
            })
    void readsFilesAsSpreadsheetsSaveThem(String text) throws IOException {
        assertThat(read(text)).containsExactly(Map.of("text", "灯坏了", "label", "lighting"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "text\n灯坏了", "text,label\n灯坏了,lighting"})
    void aMissingColumnIsReportedAtTheHeader(String text) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("line 1:", "[text, label]");
    }

    @Test
    void aStrayTabIsReportedWithItsLine() {
        assertThatThrownBy(() -> read("text\tlabel\n\n灯\t坏了\tlighting"))
                .hasMessageStartingWith("line 3: has 3 columns");
    }

    private List<Map<String, String>> read(String text) throws IOException {
        return Tsv.read(Files.writeString(folder.resolve("messages.tsv"), text), List.of("text", "label"));
    }
}
