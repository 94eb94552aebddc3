package org.bandeng.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import org.bandeng.community.Utility;
import org.bandeng.notification.broadcast.BroadcastHours;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageReminderTest {

    private static final ZoneId BEIJING = ZoneId.of("Asia/Shanghai");
    private static final BroadcastHours DAYTIME = time -> time.getHour() >= 8 && time.getHour() < 21;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            24T14:00 | 24T17:00 | 24T13:59 | false
            24T14:00 | 24T17:00 | 24T14:00 | true
            24T14:00 | 24T17:00 | 24T15:00 | false
            24T14:00 | 24T14:30 | 24T14:30 | false
            24T20:30 | 24T23:00 | 24T21:00 | false
            24T23:00 | 25T05:00 | 24T19:30 | false
            24T23:00 | 25T05:00 | 24T20:00 | true
            24T23:00 | 25T05:00 | 24T23:00 | false
            24T23:00 | 25T05:00 | 25T08:00 | false
            25T06:00 | 25T12:00 | 24T20:00 | true
            25T06:00 | 25T12:00 | 25T06:00 | false
            25T06:00 | 25T12:00 | 25T08:00 | true
            """)
    void isDueAtTheStartButNeverAtNight(String start, String end, String now, boolean due) {
        Outage.Terms terms = new Outage.Terms(Utility.WATER, List.of(), at(start), at(end), "");

        assertThat(OutageReminder.dueAt(at(now), terms, DAYTIME, BEIJING).isPresent())
                .isEqualTo(due);
    }

    private static Instant at(String dayAndTime) {
        return LocalDateTime.parse("2026-11-" + dayAndTime).atZone(BEIJING).toInstant();
    }
}
