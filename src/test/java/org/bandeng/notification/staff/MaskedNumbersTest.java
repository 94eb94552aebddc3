package org.bandeng.notification.staff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.PendingMessage;
import org.bandeng.notification.Priority;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaskedNumbersTest {

    private static final PendingMessage OFFER = new PendingMessage(
            7,
            new ResidentId(1),
            new OpenId("o-zhao"),
            "work-offered",
            Map.of("phone", "138****5678", "phone.of", "2"),
            "",
            Map.of(),
            null,
            false,
            false,
            "",
            1,
            Priority.NORMAL,
            false,
            false,
            false);

    @ParameterizedTest
    @CsvSource({"1010 13812345678, 1010 138****5678", "电话138123456…, 电话138****5678…"})
    void aStoredCardHoldsNoWholeNumber(String sent, String stored) {
        assertThat(MaskedNumbers.maskedIn(sent, OFFER)).isEqualTo(stored);
    }
}
