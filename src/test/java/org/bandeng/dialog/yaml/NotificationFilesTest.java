package org.bandeng.dialog.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.yaml.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationFilesTest {

    private final List<Problem> problems = new ArrayList<>();

    @Test
    void theOfficesTextReplacesThePackagedOne() {
        NotificationTexts texts = read("notices.yaml", "progress: 有消息了：{note}");
        assertThat(texts.render("progress", Map.of("note", "配件到了"))).isEqualTo("有消息了：配件到了");
        assertThat(problems).isEmpty();
    }

    @Test
    void missingNotificationsFallBackToPackagedTexts() {
        assertThat(read("notices.yaml", "progress: 有消息了").wording()).containsKeys("accepted", "visit-asked");
    }

    @Test
    void aRetiredNotificationIsSilentlyIgnored() {
        assertThat(read("notices.yaml", "canvass-opened: 开始了").wording()).doesNotContainKey("canvass-opened");
        assertThat(problems).isEmpty();
    }

    @Test
    void everySuccessorOfAFormerNoticeExists() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/main/resources/releases/notices.tsv")))
                .filteredOn(line -> !line.startsWith("#"))
                .flatMap(line -> FormerNotices.successorsOf(line.substring(0, line.indexOf('\t'))))
                .isNotEmpty()
                .isSubsetOf(NotificationFiles.names());
    }

    @Test
    void noTwoFilesDefineTheSameNotification() {
        assertThat(NotificationFiles.names()).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"notices.yaml, progress: 进展{notes}, notes", "notices-visit.yaml, progress: 有消息了, progress"})
    void reportsAMistakeWithItsFile(String file, String yaml, String name) {
        read(file, yaml);
        assertThat(problems).singleElement().asString().contains("dialogs/" + file + ":1:", name);
    }

    private NotificationTexts read(String file, String yaml) {
        return NotificationFiles.read("dialogs", Map.of(file, yaml), problems);
    }
}
