package org.bandeng.dialog.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.dialog.slot.SlotFixtures.OPTIONAL;
import static org.bandeng.dialog.slot.SlotFixtures.REQUIRED;
import static org.bandeng.dialog.slot.SlotFixtures.answerOf;
import static org.bandeng.dialog.slot.SlotFixtures.parse;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PhoneSlotTest {

    private static final SlotType PHONE = new PhoneSlot();

    @ParameterizedTest
    @CsvSource({
        "打138 1234 5678就行, 13812345678",
        "１３８１２３４５６７８, 13812345678",
        "+86 138-1234-5678, 13812345678",
        "幺三八幺二三四五六七八, 13812345678",
        "0731-88123456, 073188123456",
        "008613812345678, 13812345678",
        "138.1234.5678, 13812345678",
        "138—1234—5678, 13812345678",
        "3栋501 13812345678, 13812345678",
        "13812345678 3点以后打, 13812345678",
        "13812345678 13987654321, 13812345678",
        "幺三八 幺二三四 五六七八, 13812345678",
        "五零一 幺三八幺二三四五六七八, 13812345678",
        "（0731）8812 3456, 073188123456",
        "8812 3456, 88123456",
        "8812345, 8812345",
        "88123456, 88123456",
        "86123456, 86123456"
    })
    void readsTypedAndSpokenPhoneNumbers(String words, String number) {
        assertThat(answerOf(parse(PHONE, words, REQUIRED)).value()).isEqualTo(number);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1381234567",
                "138123456789",
                "12812345678",
                "430102199001011234",
                "501",
                "138 2234 567",
                "2026.12.25"
            })
    void rejectsDigitsThatAreNoPhoneNumber(String words) {
        assertThat(parse(PHONE, words, REQUIRED)).isEqualTo(SlotMatch.NONE);
    }

    @ParameterizedTest
    @CsvSource({"13812345678, 138****5678", "88123456, 881****6", "8812345, 881****"})
    void displaysThePhoneNumberMasked(String number, String masked) {
        assertThat(answerOf(parse(PHONE, number, REQUIRED)).text()).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"不方便说", "不用了", "不留了"})
    void aRefusalSkipsAnOptionalPhoneNumber(String words) {
        assertThat(parse(PHONE, words, OPTIONAL)).isEqualTo(SlotMatch.SKIPPED);
    }
}
