package org.bandeng.ticket.issue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the text by which tickets are compared. */
class ComparedWordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            没水了 | 停水、水小，整栋楼：5号楼没水了 | 停水、水小 没水了
            灯不亮 | 楼道灯：灯不亮；晚上看不见 | 楼道灯 灯不亮
            楼上太吵 | 楼上太吵；半夜也吵 | 楼上太吵
            '' | 井盖破了 | 井盖破了
            井盖破了 | 东门进来往左走第二个路口的井盖破了，很危险 | 井盖破了
            """)
    void theFirstChoiceLeadsTheFirstMessage(String words, String summary, String compared) {
        assertThat(new ComparedWords(words, summary).text()).isEqualTo(compared);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            楼道灯坏了，我叫李桂芳，电话13812345678 | 楼道灯：楼道灯坏了
            '' | 楼道灯坏了，我叫李桂芳，电话13812345678
            """)
    void namesAndNumbersAreLeftOut(String words, String summary) {
        assertThat(new ComparedWords(words, summary).text()).contains("楼道灯坏了").doesNotContain("桂芳", "138");
    }

    @Test
    void onlyTheStartOfALongMessageCounts() {
        assertThat(new ComparedWords("吵".repeat(300) + "灯", "噪音").text()).isEqualTo("吵".repeat(300));
    }
}
