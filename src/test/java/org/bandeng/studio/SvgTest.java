package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.bandeng.dialog.TinyScripts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SvgTest {

    @Test
    void markupInAScriptIsShownAsText() {
        assertThat(draw("say: '<script>&'", Map.of()))
                .contains("&lt;script&gt;&amp;")
                .doesNotContain("<script");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            灯 | 16
            a | 32
            """)
    void chineseCharactersTakeTwiceTheWidth(String character, int perLine) {
        assertThat(texts(draw("say: " + character.repeat(perLine + 1), Map.of())))
                .containsExactly("lamp", character.repeat(perLine), character, "结束");
    }

    @Test
    void statisticsAppearOnlyBesideQuestions() {
        var figures = new Svg.QuestionStatistics(2, 40, 3, 1);
        assertThat(texts(draw("say: 您好, { ask: since, text: 多久了？ }", Map.of(0, figures, 1, figures))))
                .containsExactly("lamp", "您好", "多久了？", "问过 40", "正在答 2", "没答完 3　人工 1", "结束");
    }

    @Test
    void noEndIsDrawnWhenBothBranchesLeave() {
        assertThat(texts(draw("{ when: office.open, then: [go to: day], otherwise: [go to: night] }", Map.of())))
                .contains("转到“day”", "转到“night”")
                .doesNotContain("结束");
    }

    @Test
    void needsNoStylesUnderAStrictSecurityPolicy() {
        assertThat(draw("{ when: office.open, then: [say: 马上来] }", Map.of()))
                .contains("fill=")
                .doesNotContain("style", "class=");
    }

    private static List<String> texts(String svg) {
        return Pattern.compile(">([^<]*)</text>")
                .matcher(svg)
                .results()
                .map(text -> text.group(1))
                .toList();
    }

    private static String draw(String steps, Map<Integer, Svg.QuestionStatistics> figures) {
        return Svg.of(Flowchart.of(TinyScripts.script("lamp", "steps: [" + steps + "]")), figures);
    }
}
