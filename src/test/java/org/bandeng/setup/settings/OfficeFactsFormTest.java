package org.bandeng.setup.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.bandeng.publishing.FixedDialogs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OfficeFactsFormTest {

    private final OfficeFactsForm form =
            new OfficeFactsForm(new FixedDialogs(Map.of("office-faq.yaml", "unanswered: [物业费多少]")), null, null);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "073188886666",
                "8:30",
                "电话: 12345 #1",
                "上午停水\n下午恢复",
                "先输房号，再按 # 键",
                "# 键在右下角",
                "“好”",
                "[甲，乙]",
                "门\u007f禁",
                "先按 # 键\n再输，房号"
            })
    void anEntryIsReadBackAsTyped(String answer) {
        var entry = Map.of("questions", "停水吗\n几点来水", "answer", answer, "until", "2026-12-20", "source", "水厂");
        assertThat(saved(entry).rows()).containsExactly(entry);
    }

    @Test
    void whatTheFormWritesGetsNoWarning() {
        String text = SettingsForm.dump(Map.of(
                "questions", List.of("停水了，怎么办", "按 # 键"), "answer", "“好”", "trades", Map.of("pets", List.of("甲、乙"))));

        assertThat(form.warnings(text)).isEmpty();
    }

    @Test
    void blankAndRepeatedQuestionsAreDropped() {
        assertThat(saved(Map.of("questions", "停水吗\n\n 停水吗 \n几点来水", "answer", "不停"))
                        .cell(0, "questions"))
                .isEqualTo("停水吗\n几点来水");
    }

    @Test
    void theCommunityIsTheDefaultSource() {
        assertThat(saved(Map.of("questions", "停水吗", "answer", "不停", "source", ""))
                        .cell(0, "source"))
                .isEqualTo("本社区");
    }

    @Test
    void savingKeepsWhatTheFormDoesNotShow() {
        assertThat(form.write(form.read("faq: []"))).containsEntry("unanswered", List.of("物业费多少"));
    }

    private Table saved(Map<String, String> entry) {
        Table sent = new Table("faq", form.read("faq: []").get(0).columns(), List.of(entry), 1);
        return form.read(SettingsForm.dump(form.write(List.of(sent)))).get(0);
    }
}
