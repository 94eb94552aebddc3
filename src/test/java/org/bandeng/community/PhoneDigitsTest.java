package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a caller is recognised however the clerk types their number. */
class PhoneDigitsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "138—1234—5678",
                "138 1234 5678",
                "138-1234-5678",
                "138.1234.5678",
                "+86 13812345678",
                "(+86)13812345678",
                "0086-13812345678",
                "8613812345678",
                "（＋８６）１３８　１２３４　５６７８"
            })
    void everySpellingOfAMobileNumberHasTheSameDigits(String typed) {
        assertThat(PhoneContacts.digits(typed)).isEqualTo("13812345678");
    }

    @ParameterizedTest
    @CsvSource({"(0731) 8812-3456, 073188123456", "8612 3456, 86123456", "186 1386 8686, 18613868686"})
    void anAreaCodeOrAn86WithinTheNumberStays(String typed, String digits) {
        assertThat(PhoneContacts.digits(typed)).isEqualTo(digits);
    }
}
