package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChineseNumeralsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            两 | 2
            十二 | 12
            二十一 | 21
            五零一 | 501
            二百五 | 250
            二百零五 | 205
            一百一十 | 110
            三百 | 300
            42 | 42
            """)
    void readsNumeralsAsPeopleSayThem(String numeral, int value) {
        assertThat(ChineseNumerals.parse(numeral)).isEqualTo(value);
    }
}
