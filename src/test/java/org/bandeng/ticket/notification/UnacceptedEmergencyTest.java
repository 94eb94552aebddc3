package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.TicketDeliveries.Entry;
import org.bandeng.notification.TicketDeliveries.Progress;
import org.bandeng.ticket.SampleTickets;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnacceptedEmergencyTest {

    private static final Instant ASSIGNED = Instant.parse("2026-11-23T02:00:00Z");
    private static final long EVENT = 7;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SENT                  | 600 | false
            UNDELIVERABLE SENT    | 600 | false
            UNDELIVERABLE         |   0 | true
            UNDELIVERABLE QUEUED  |  44 | false
            QUEUED                |  45 | true
            DELAYED               |  44 | false
            DELAYED UNDELIVERABLE |  45 | true
            """)
    void waitsOnlyForAlertsThatMayStillArrive(String progress, int seconds, boolean unreached) {
        List<Entry> alerts = Stream.of(progress.split(" ", -1))
                .map(each -> alert(EVENT, Progress.valueOf(each)))
                .toList();

        assertThat(emergency(false).isUnreached(alerts, ASSIGNED.plusSeconds(seconds)))
                .isEqualTo(unreached);
    }

    @Test
    void anAlertToAnEarlierAssigneeDoesNotCount() {
        assertThat(emergency(false).isUnreached(List.of(alert(EVENT - 1, Progress.SENT)), ASSIGNED))
                .isTrue();
    }

    @Test
    void aDispatcherMayChooseSomebodyWithoutWeChat() {
        assertThat(emergency(true).isUnreached(List.of(), ASSIGNED.plusSeconds(600)))
                .isFalse();
    }

    private static UnacceptedEmergency emergency(boolean byStaff) {
        return new UnacceptedEmergency(
                1, SampleTickets.standing(TicketStatus.DISPATCHED, null).number(), 2, EVENT, ASSIGNED, byStaff);
    }

    private static Entry alert(long event, Progress progress) {
        return new Entry(1, event, new ResidentId(1), "work-offered", progress);
    }
}
