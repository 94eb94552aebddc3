package org.bandeng.visit.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.visit.Visit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindingParserTest {

    @ParameterizedTest
    @CsvSource({
        "没打通,NOT_REACHED",
        "电话一直没人接,NOT_REACHED",
        "还没联系上,NOT_REACHED",
        "敲了半天没动静,NO_ANSWER",
        "去看过了，没见到人,NO_ANSWER",
        "没人开门，电话也关机,NEITHER",
        "打通了，人没事,REACHED",
        "见到人了,SEEN",
        "打通了吗,",
        "打通了没人说话,",
        "联系上了她儿子,"
    })
    void doubtIsNeverGoodNews(String words, Visit.Finding expected) {
        assertThat(words).matches(FindingParser.ANY);
        assertThat(FindingParser.parse(words).orElse(null)).isEqualTo(expected);
    }
}
