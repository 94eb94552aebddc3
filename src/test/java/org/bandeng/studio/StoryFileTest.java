package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.bandeng.yaml.ProblemsException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoryFileTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30m | PT30M
            48h | PT48H
            3d | P3D
            """)
    void silenceIsGivenInMinutesHoursOrDays(String written, Duration silence) throws IOException {
        write("lamp", "turns: [after: " + written + "]");
        assertThat(StoryFile.readAll(folder).get(0).turns().get(0).after()).isEqualTo(silence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "turns: []|a story needs \"turns\"",
                "turns: [after: 半小时]|write 30m, 48h or 3d",
                "now: 明天, turns: [resident: 灯]|write 2026-11-24T20:00",
                "turns: [residnet: 灯]|did you mean \"resident\"",
                "turns: [{ resident: 灯, bot: [/(好/] }]|is no pattern"
            })
    void aMistakeIsExplainedWithItsLine(String story, String advice) throws IOException {
        write("lamp", story);
        assertThatThrownBy(() -> StoryFile.readAll(folder))
                .isInstanceOf(ProblemsException.class)
                .hasMessageContainingAll("lamp.test.yaml:2:", advice);
    }

    @Test
    void mistakesOfAllFilesAreReportedTogether() throws IOException {
        write("lamp", "turns: []");
        write("noise", "turns: []");
        assertThatThrownBy(() -> StoryFile.readAll(folder))
                .hasMessageContainingAll("lamp.test.yaml", "noise.test.yaml");
    }

    @Test
    void theFileNameSaysWhichScriptIsTested() throws IOException {
        write("noise", "turns: [resident: 吵]");
        write("lamp", "turns: [resident: 灯]");
        Files.writeString(folder.resolve("lamp.yaml"), "dialog: lamp");
        assertThat(StoryFile.readAll(folder)).extracting(Story::dialog).containsExactly("lamp", "noise");
    }

    private void write(String script, String story) throws IOException {
        Files.writeString(folder.resolve(script + ".test.yaml"), "stories:\n  - { case: 报修, " + story + " }");
    }
}
