package org.bandeng.chinese;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            角阀锈死了 连软管一起换45 | 45
            二百六                    | 260
            一千二                    | 1200
            收了三十五块钱            | 35
            ４５元                    | 45
            12.5元                    | 12.50
            八块五                    | 8.50
            302那30给了               | 30
            材料30 工费20 一共50      | 50
            换两个灯泡 20             | 20
            收的是六十不是八十        | 60
            不是80 是60               | 60
            不是80                    |
            收是收了 但是不是80       |
            不是 80 是 60             | 60
            收了60 是不是80           |
            不是80吗 怎么给了60       |
            材料30 工费20             |
            三四十吧                  |
            一万二千                  |
            1,200                     |
            行 一块看了               |
            垫了两块砖                |
            换个32A的空开             |
            12号楼15层 10点到         |
            让他打95158               |
            13912340002               |
            8:30到                    |
            302弄好了                 |
            """)
    void findsTheOneSum(String words, String yuan) {
        assertThat(Amounts.in(words, "302"::equals).map(Amount::toString).orElse(null))
                .isEqualTo(yuan);
    }

    @ParameterizedTest
    @CsvSource({"260, true", "二百六吧, true", "一共45块, true", "收了40, false", "八点半, false", "3, false"})
    void knowsABareSum(String words, boolean bare) {
        assertThat(Amounts.isBare(words)).isEqualTo(bare);
    }

    @ParameterizedTest
    @CsvSource({"45, 4500", "¥45.5, 4550", "0, 0", "45 元, 4500", "-1,", "1.234,", "100000,", "四十,"})
    void readsAFormsField(String typed, Long fen) {
        assertThat(Amount.parse(typed).map(Amount::fen).orElse(null)).isEqualTo(fen);
    }
}
