package org.bandeng.ticket.volunteer.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgreementTest {

    @ParameterizedTest
    @CsvSource({
        "我替她去吧, true",
        "行，我晚上过去, true",
        "没问题 吃完饭就去, true",
        "我下午去看看, true",
        "我去医院了, false",
        "我很难过去, false",
        "我要上班去, false",
        "让物业过去看看, false",
        "我下周回来, false",
        "我得出去, false",
        "好，但是我不会修, false",
        "要是下雨我就不去, false",
        "我昨天去过, false"
    })
    void onlyAPlainYesAgrees(String words, boolean agrees) {
        assertThat(Agreement.isIn(words)).isEqualTo(agrees);
    }
}
