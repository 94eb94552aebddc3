package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTextTest {

    @ParameterizedTest
    @CsvSource({
        "编号 1820,1820",
        "'#1820',1820",
        "＃１８２０,1820",
        "工单号：1820,1820",
        "1820号,1820",
        "第１８２０号工单,1820",
        "No.1820,1820",
        "3号,3号",
        "３号楼,3号楼",
        "编号错了,编号错了"
    })
    void aNumberIsReadInEverySpelling(String typed, String expected) {
        assertThat(SearchText.normalize(typed)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"湘A12345,湘A·12345", "138 1234 5678,13812345678", "13812345678,１３８１２３４５６７８", "(a*\\,(a*\\"})
    void separatorsAreIgnoredAndRegexCharactersAreLiteral(String typed, String written) {
        assertThat(written).matches(SearchText.regex(typed));
    }

    @ParameterizedTest
    @CsvSource({"3号楼 电梯,３號樓電梯", "电话,電話", "湘a12345,湘A·12345", "138 1234,１３８１２３４", "wifi,WiFi", "%_\\,%_\\"})
    void likePatternsLoseNoMatch(String typed, String written) {
        assertThat(SearchText.likePatterns(typed)).anyMatch(pattern -> written.matches(pattern.replace("%", ".*")));
    }
}
