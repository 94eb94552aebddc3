package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.dialog.TinyScripts;
import org.junit.jupiter.api.Test;

class MermaidTest {

    @Test
    void bothBranchesMeetAtTheNextStep() {
        assertThat(arrows("{ when: office.open, then: [say: 马上来], otherwise: [say: 明天来] }, say: 再见"))
                .containsExactlyInAnyOrder(
                        "start --> s0", "s0 -->|是| s1", "s0 -->|不是| s3", "s1 --> s4", "s3 --> s4", "s4 --> done");
    }

    @Test
    void aConditionWithoutElseSkipsAhead() {
        assertThat(arrows("{ when: office.open, then: [say: 马上来] }, say: 再见")).contains("s0 -->|不是| s2");
    }

    @Test
    void theFlowContinuesAfterACall() {
        assertThat(arrows("call: address")).containsExactly("start --> s0", "s0 --> done");
    }

    @Test
    void noArrowLeavesAJumpToAnotherScript() {
        assertThat(arrows("go to: address")).containsExactly("start --> s0");
    }

    @Test
    void anAuthorsTextCannotBreakTheDiagram() {
        assertThat(diagram("say: '回复\"好\"&<b'")).contains("s0[\"回复&quot;好&quot;&amp;&lt;b\"]");
    }

    private static List<String> arrows(String steps) {
        return diagram(steps)
                .lines()
                .filter(line -> line.contains("-->"))
                .map(String::strip)
                .toList();
    }

    private static String diagram(String steps) {
        return Mermaid.of(Flowchart.of(TinyScripts.script("lamp", "steps: [" + steps + "]")));
    }
}
