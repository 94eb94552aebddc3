package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowUpPhraseTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            说错了 我住5号楼, CORRECTION
            也不对 是4单元, CORRECTION
            还有个事, NEXT_REPORT
            我还要报一个, NEXT_REPORT
            我要投诉, NEXT_REPORT
            编号多少来着, STATUS
            大概多久能来, STATUS
            就在7号楼对面, OTHER_PLACE
            上次5号楼也是这样, OTHER_PLACE
            也可能是3单元的, OTHER_PLACE
            4单元也是, ALSO_THERE
            还有9号楼2单元, ALSO_THERE
            从东门进也行, NONE
            是4单元, NONE
            到底多久能来, NONE
            """)
    void aSmallWordDecidesTheMeaning(String words, FollowUpPhrase phrase) {
        assertThat(FollowUpPhrase.of(words)).isEqualTo(phrase);
    }
}
