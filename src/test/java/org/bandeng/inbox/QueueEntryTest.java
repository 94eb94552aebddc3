package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueEntryTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DISPATCHED | true
            ACCEPTED   | false
                       | false
            """)
    void offersAcceptanceOnlyForUnacceptedTickets(TicketStatus status, boolean offered) {
        assertThat(entry(status).isAcceptable()).isEqualTo(offered);
    }

    private static QueueEntry entry(TicketStatus status) {
        return new QueueEntry(
                status == null ? null : new TicketNumber(1010),
                7,
                QueueEntry.Reason.NONE,
                "灯坏了13812345678",
                null,
                "照明报修",
                "李秀兰",
                null,
                "东门13987654321",
                "",
                status,
                1,
                Instant.EPOCH,
                null,
                null,
                null,
                false,
                false,
                false,
                null,
                false,
                false,
                false,
                0,
                false);
    }
}
