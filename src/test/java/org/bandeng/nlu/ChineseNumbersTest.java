package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChineseNumbersTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            二十一栋两单元 | 21栋2单元
            十层 | 10层
            一百零二号 | 102号
            五〇一室 | 501室
            Ａ座３楼 | a座3楼
            三号楼停水三天了 | 3号楼停水三天了
            """)
    void convertsOnlyTheNumeralsOfAnAddress(String said, String converted) {
        assertThat(ChineseNumbers.toDigits(said)).isEqualTo(converted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            十二月三十一日 | 12月31日
            两点二十 | 2点20
            八点零五分 | 8点5分
            礼拜六 | 礼拜6
            两个小时 | 2个小时
            ８：３０ | 8:30
            两盏灯坏了三天 | 两盏灯坏了3天
            """)
    void convertsOnlyTheNumeralsOfATime(String said, String converted) {
        assertThat(ChineseNumbers.timesInDigits(said)).isEqualTo(converted);
    }
}
