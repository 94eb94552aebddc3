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

    @Test
    void aDispatchersCopyDoesNotReplaceTheAssignee() {
        Entry copy = new Entry(1, EVENT, new ResidentId(2), AssigneePushes.ALERTED, Progress.SENT);
        List<Entry> alerts = List.of(alert(EVENT, Progress.UNDELIVERABLE), copy);

        assertThat(emergency(false).isUnreached(alerts, ASSIGNED)).isTrue();
        assertThat(emergency(false).needsWarning(alerts, false, ASSIGNED)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SENT          | 1 | false | 600 | false
            SENT          | 2 | false |   0 | true
            UNDELIVERABLE | 1 | false |   0 | true
            UNDELIVERABLE | 1 | true  |  44 | false
            UNDELIVERABLE | 1 | true  |  45 | true
            QUEUED        | 0 | false |  44 | false
            DELAYED       | 0 | false |  45 | true
            """)
    void warnsOnlyIfNoAlertOfThisAlarmArrived(
            Progress other, int eventsAgo, boolean passedOn, int seconds, boolean warns) {
        List<Entry> alerts = List.of(alert(EVENT - eventsAgo, other), alert(EVENT, Progress.UNDELIVERABLE));

        assertThat(emergency(false).needsWarning(alerts, passedOn, ASSIGNED.plusSeconds(seconds)))
                .isEqualTo(warns);
    }

    private static UnacceptedEmergency emergency(boolean byStaff) {
        return new UnacceptedEmergency(
                1,
                SampleTickets.standing(TicketStatus.DISPATCHED, null).number(),
                2,
                EVENT,
                ASSIGNED,
                byStaff,
                EVENT - 1,
                ASSIGNED);
    }

    private static Entry alert(long event, Progress progress) {
        return new Entry(1, event, new ResidentId(1), "work-offered", progress);
    }
}
