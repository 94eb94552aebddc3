package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainTextTest {

    @ParameterizedTest
    @CsvSource({"灯 坏了！！😡, 灯坏了", "ＬＥＤ灯３盏, led灯3盏", "二〇二六, 二〇二六", "𠮷祥, 𠮷祥", "……, ''"})
    void keepsOnlyHalfWidthLettersAndDigits(String text, String plain) {
        assertThat(PlainText.of(text)).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource({"A市B3县路灯不亮, 路灯不亮", "B区域积水, b区域积水", "长沙市停水, 长沙市停水"})
    void removesOnlyAnonymisedPlaceNames(String text, String plain) {
        assertThat(PlainText.of(text)).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource({"3号楼2单元501室漏水, 漏水", "１２栋停电３天, 停电3天", "十二幢没水, 没水", "A座电梯坏了, 电梯坏了", "单元门坏了, 单元门坏了", "多收了300元, 多收了300元"})
    void removesTheAddressButKeepsOtherNumbers(String text, String plain) {
        assertThat(PlainText.withoutAddress(text)).isEqualTo(plain);
    }
}
