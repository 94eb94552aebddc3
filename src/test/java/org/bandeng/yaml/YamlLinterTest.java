package org.bandeng.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlLinterTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -say: 您好 | 2 | a blank must follow the dash
            － say: 您好 | 1 | needs "- "
            say: {place}已登记 | 6 | plain quotation marks
            say: "您好” | 6 | not closed
            a: { label: 灯，words: [黑] } | 14 | English comma
            """)
    void pointsAtTheMistypedCharacter(String line, int column, String advice) {
        assertThat(YamlLinter.errors("lighting.yaml", line, List.of()))
                .singleElement()
                .asString()
                .contains(":1:" + column + ":", advice);
    }

    @Test
    void warnsWhenAHashCutsOffText() {
        assertThat(YamlLinter.warnings("lighting.yaml", "say: 请到 #3楼"))
                .singleElement()
                .asString()
                .contains("would not see");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "say: 注意：9:00开门",
                "say: 请回复“好”",
                "say: \"请到 #3楼\"",
                "say: 您好 # 问候",
                "# say：您好",
                "words: [灯,\n  门]"
            })
    void leavesCorrectChineseTextAlone(String text) {
        assertThat(YamlLinter.errors("lighting.yaml", text, List.of())).isEmpty();
        assertThat(YamlLinter.warnings("lighting.yaml", text)).isEmpty();
    }

    @Test
    void checkingResumesAfterABlockText() {
        assertThat(YamlLinter.errors("lighting.yaml", "text: |\n  wifi：免费\n  -1层\naccept：place", List.of()))
                .extracting(Problem::line)
                .containsExactly(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "say: \"您好，\n  请讲\"",
                "say: \"您好，\r\n  wifi：免费\" # 问候",
                "- say: \"请回复\\\"好\\\"\n    -1层也行\"",
                "say: '您好，\n  wifi：免费'"
            })
    void aQuotedTextOfTwoLinesHidesNoProblem(String quoted) {
        YamlFile file = new YamlFile("lighting.yaml");
        String text = quoted + "\n]";
        file.read(text);
        assertThat(file.problems()).singleElement().asString().contains(":3:", "not readable as YAML");
        assertThat(YamlLinter.warnings("lighting.yaml", text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"say: \"您好\ntext: 再见\"", "- say: \"您好\n  text: \"再见\""})
    void aLaterKeyClosesNoQuotationMark(String text) {
        assertThat(YamlLinter.errors("lighting.yaml", text, List.of()))
                .singleElement()
                .asString()
                .contains(":1:", "not closed");
    }
}
