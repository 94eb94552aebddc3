package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.dialog.TinyScripts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlowchartTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lamp == \"street\"|哪盏灯：路灯",
                "lamp != \"street\"|哪盏灯不是：路灯",
                "detail == \"\"|没有情况",
                "detail != \"\"|有情况",
                "office.open|在上班时间",
                "!office.open|下班了",
                "lamp == \"street\" && detail != \"\"|哪盏灯：路灯 并且 有情况"
            })
    void conditionsAreDescribedInEverydayChinese(String condition, String described) {
        assertThat(afterTwoQuestions("{ when: '%s', then: [say: 好的] }".formatted(condition))
                        .get(2))
                .isInstanceOfSatisfying(
                        Flowchart.Fork.class,
                        fork -> assertThat(fork.condition()).isEqualTo(described));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            say: '{lamp}坏了，对吧' | SAY | 〔哪盏灯〕坏了，对吧
            confirm: 对吗？ | ASK | 请过目：对吗？
            { ticket: open, summary: '{detail}' } | ACTION | 开工单：〔情况〕
            call: address | WAY | 先做“address”，再接着
            """)
    void stepsAreDescribedWithLabelsForPlaceholders(String step, Flowchart.BoxType look, String text) {
        assertThat(afterTwoQuestions(step).get(2)).isEqualTo(new Flowchart.Box(2, look, text));
    }

    @Test
    void questionsShowTheirOptionsAndWhetherOptional() {
        assertThat(afterTwoQuestions("say: 好的"))
                .startsWith(
                        new Flowchart.Box(0, Flowchart.BoxType.ASK, "哪盏灯？\n· 楼道灯\n· 路灯"),
                        new Flowchart.Box(1, Flowchart.BoxType.ASK, "什么情况？\n（可以不答）"));
    }

    @Test
    void anElseBelongsToItsOwnCondition() {
        var outer = (Flowchart.Fork) afterTwoQuestions(
                        "{ when: office.open, then: [{ when: hour > 12, then: [say: 下午好], otherwise: [say: 上午好] }] }")
                .get(2);
        assertThat(outer.otherwise()).isEmpty();
        assertThat(outer.then())
                .singleElement()
                .isInstanceOfSatisfying(
                        Flowchart.Fork.class,
                        inner -> assertThat(inner.otherwise()).hasSize(1));
    }

    private static List<Flowchart.Block> afterTwoQuestions(String step) {
        return Flowchart.of(TinyScripts.script("lamp", """
    steps:
      - { choose: lamp, label: 哪盏灯, text: 哪盏灯？, options: { corridor: { label: 楼道灯 }, street: { label: 路灯 } } }
      - { ask: detail, label: 情况, text: 什么情况？, optional: true }
      - %s
    """.formatted(step))).blocks();
    }
}
