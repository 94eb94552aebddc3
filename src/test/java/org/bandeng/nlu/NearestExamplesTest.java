package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestExamplesTest {

    private final NearestExamples examples = new NearestExamples(Map.of(
            "lighting", List.of("楼道灯不亮了", "路灯坏了"), "noise", List.of("楼上太吵了", "半夜装修噪音大"), "pets", List.of("遛狗不牵绳")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            走廊没有照明 | lighting
            邻居声音响得睡不着 | noise
            大型犬乱跑 | pets
            """)
    void aParaphraseGetsTheLabelOfItsMeaning(String sentence, String label) {
        assertThat(examples.probabilities(sentence, new TextAnalyses()).get(label))
                .isGreaterThan(0.5);
    }

    @Test
    void aFewExamplesNeverGiveCertainty() {
        var probabilities = examples.probabilities("路灯坏了", new TextAnalyses()).values();
        assertThat(probabilities).hasSize(3).allMatch(each -> each > 0.01);
        assertThat(probabilities.stream().mapToDouble(each -> each).sum()).isCloseTo(1, within(1e-9));
    }

    @Test
    void ownExamplesCountAsOutsideOnlyWhenNamed() {
        SentenceEmbedding lamp = SentenceEncoder.shipped().encode("路灯坏了");
        assertThat(examples.hasOutside("lighting", Set.of(), lamp, 0.8)).isFalse();
        assertThat(examples.hasOutside("lighting", Set.of("路灯坏了"), lamp, 0.99)).isTrue();
    }
}
