package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActionItemTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ACCEPTED  |             | 2026-11-23 | open      | ''
            ACCEPTED  |             | 2026-11-24 | late      | ''
            RESOLVED  | FIXED       | 2026-11-24 | done      | ''
            CLOSED    | UNCONFIRMED | 2026-11-24 | done      | ''
            CLOSED    | EXPLAINED   | 2026-11-24 | explained | ''
            WITHDRAWN |             | 2026-11-24 | struck    | ''
            ACCEPTED  |             | 2026-11-24 | struck    | 没有经费
            CLOSED    | EXPLAINED   | 2026-11-24 | struck    | 没有经费
            """)
    void theStateFollowsTheTicketUnlessStruck(
            TicketStatus status, Resolution outcome, LocalDate today, String state, String struck) {
        assertThat(actionItem(status, outcome, struck).state(today)).isEqualTo(state);
    }

    @Test
    void thePublicSeesNoPhoneNumber() {
        assertThat(actionItem(TicketStatus.ACCEPTED, null, "").publicContent()).isEqualTo("询价，电话138****5678");
    }

    private static ActionItem actionItem(TicketStatus status, Resolution outcome, String struck) {
        return new ActionItem(
                1,
                "加装车棚",
                "询价，电话13812345678",
                "物业",
                "",
                LocalDate.of(2026, 11, 23),
                new TicketNumber(1010),
                status,
                outcome,
                struck);
    }
}
