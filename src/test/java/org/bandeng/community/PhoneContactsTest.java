package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhoneContactsTest {

    @ParameterizedTest
    @CsvSource({
        "13812345678, 138****5678",
        "073188123456, 073*****3456",
        "88123456, 881****6",
        "8812345, 881****",
        "881-2345, 881****",
        "0731-8812345, 073****2345",
        "+86-138-1234-5678, 138****5678",
        "661234, 66****",
        "'', ''"
    })
    void maskingHidesAtLeastFourDigits(String phone, String masked) {
        assertThat(new PhoneContacts.ContactDetails("", phone).masked()).isEqualTo(masked);
    }
}
