package org.bandeng.nlu.danger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelplineTest {

    @ParameterizedTest
    @CsvSource({
        "我吃了一整瓶安眠药, OVERDOSE",
        "我丈夫喝了农药, OVERDOSE",
        "我刚割了手腕, WOUND",
        "室友在卫生间割腕了, WOUND",
        "我不想活了, CRISIS",
        "不想活了，想把安眠药全吃了, CRISIS",
        "我吃了感冒药，下午在家, NONE"
    })
    void harmThatIsDoneIsToldFromAThreat(String words, Helpline expected) {
        assertThat(Helpline.of(words)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"药已经吃了, OVERDOSE", "手在流血, WOUND", "药还没吃下去, CRISIS"})
    void laterWordsInACrisisCount(String words, Helpline expected) {
        assertThat(Helpline.CRISIS.after(words)).isEqualTo(expected);
    }
}
