package org.bandeng.nlu.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what is left of a text that leaves the office. */
class RedactionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            钥匙放在2单元501，电话13900001111 | 钥匙放在2单元××，电话××
            3-2-501室和３０２的都同意         | ××和××的都同意
            501户主同意                       | ××户主同意
            王建国大爷来管                    | ××大爷来管
            2026年花了3500元，装了120盏灯     | 2026年花了3500元，装了120盏灯
            """)
    void namesNumbersAndRoomsAreRemovedWhole(String text, String left) {
        assertThat(PersonalData.redact(text)).isEqualTo(left);
    }
}
