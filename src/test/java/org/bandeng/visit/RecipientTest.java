package org.bandeng.visit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.at;

import java.time.DayOfWeek;
import java.time.LocalTime;
import org.bandeng.community.StaffId;
import org.bandeng.support.SampleTown;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecipientTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11-23 15:00 | 11-25 09:00
            11-25 08:59 | 11-25 09:00
            11-25 09:00 | 12-02 09:00
            11-26 07:00 | 12-02 09:00
            """)
    void theNextVisitIsStrictlyAfterNow(String now, String next) {
        Recipient onWednesdays =
                new Recipient(1, null, new StaffId(1), new StaffId(2), DayOfWeek.WEDNESDAY, LocalTime.of(9, 0));
        assertThat(onWednesdays.nextVisit(at(now).atZone(SampleTown.ZONE))).isEqualTo(at(next));
    }
}
