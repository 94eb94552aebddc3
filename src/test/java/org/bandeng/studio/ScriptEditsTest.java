package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.yaml.YamlFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptEditsTest {

    @ParameterizedTest
    @ValueSource(strings = {"examples: 灯坏了", "examples: [灯坏了]", "examples:\n  - 灯坏了", "examples:\n- 灯坏了"})
    void addsAnExampleToAnyListStyle(String text) {
        assertThat(examples(ScriptEdits.withExample(text, "灯不亮"))).containsExactlyInAnyOrder("灯不亮", "灯坏了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"注意: 灯坏了", "3 #楼", "[流泪]", "灯,门", "\"灯\"\\", "*灯", "灯\nsteps: []", "亮吗?"})
    void anExampleCannotBreakTheYaml(String example) {
        assertThat(examples(ScriptEdits.withExample("", example))).containsExactly(example);
        assertThat(examples(ScriptEdits.withExample("examples: []", example))).containsExactly(example);
    }

    @ParameterizedTest
    @ValueSource(strings = {"# 例句\n", "examples:\n"})
    void addsTheFirstExample(String text) {
        assertThat(examples(ScriptEdits.withExample(text, "灯不亮"))).containsExactly("灯不亮");
    }

    @Test
    void keepsTheAuthorsComments() {
        assertThat(ScriptEdits.withExample("# 💡照明\nexamples:\n  - 灯坏了 # 常见\n", "灯不亮"))
                .isEqualTo("# 💡照明\nexamples:\n  - 灯不亮\n  - 灯坏了 # 常见\n");
    }

    @Test
    void anUnknownQuestionOrOptionChangesNothing() {
        String text = "choose: state\noptions: { broken: 坏了 }";

        assertThat(ScriptEdits.withWord(text, "state", "dark", "黑了")).isEqualTo(text);
        assertThat(ScriptEdits.withWord(text, "fault", "broken", "黑了")).isEqualTo(text);
    }

    private static List<String> examples(String text) {
        return new YamlFile("lighting.yaml").read(text).orElseThrow().texts("examples");
    }
}
