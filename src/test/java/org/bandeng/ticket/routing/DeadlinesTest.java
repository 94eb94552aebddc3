package org.bandeng.ticket.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.ZONE;
import static org.bandeng.support.SampleTown.at;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.routing.Routing.Limits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlinesTest {

    private static final Limits LIMITS = new Limits(Duration.ofHours(2), Duration.ofHours(8));

    private final Deadlines deadlines = new Deadlines(
            Routing.DEFAULT,
            BusinessCalendar.parseDutyHours("mon-fri 9:00-17:00").orElseThrow(),
            ZONE);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11-23 10:00 | 11-23 11:30 | 11-23 12:00 | 11-24 10:00
            11-23 22:00 | 11-24 10:30 | 11-24 11:00 | 11-24 17:00
            11-27 15:15 | 11-27 16:45 | 11-30 09:15 | 11-30 15:15
            """)
    void remindsAfterThreeQuartersOfTheWorkingTime(String now, String remind, String accept, String resolve) {
        assertThat(deadlines.assigned(resolveBy(null), LIMITS, false, at(now)))
                .isEqualTo(assignment(remind, accept, resolve));
    }

    @Test
    void roundsSecondsInTheAssigneesFavour() {
        assertThat(deadlines
                        .assigned(resolveBy(null), LIMITS, false, at("11-23 10:00:01"))
                        .dueAt())
                .isEqualTo(at("11-23 12:01"));
    }

    @Test
    void anOfficeWithoutHoursCountsElapsedTime() {
        Deadlines noHours = new Deadlines(Routing.DEFAULT, new BusinessCalendar(Map.of(), Set.of(), Set.of()), ZONE);

        assertThat(noHours.assigned(resolveBy(null), LIMITS, false, at("11-28 23:00"))
                        .dueAt())
                .isEqualTo(at("11-29 01:00"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11-23 10:00 | 11-23 11:30 | 11-23 12:00 | 11-23 14:00
            11-23 13:00 | 11-23 13:45 | 11-23 14:00 | 11-23 14:00
            11-23 14:00 | 11-23 15:30 | 11-23 16:00 | 11-24 14:00
            """)
    void reassigningKeepsTheDeadlineUnlessItPassed(String now, String remind, String accept, String resolve) {
        assertThat(deadlines.reassigned(resolveBy("11-23 14:00"), LIMITS, false, at(now)))
                .isEqualTo(assignment(remind, accept, resolve));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RESIDENT | 11-27 18:00 | 11-27 18:00
            OFFICE   | 11-27 18:00 | 11-25 10:00
            OFFICE   | 11-24 18:00 | 11-24 18:00
            """)
    void onlyAPausingHoldOutlastsTheDeadline(OnHold.Reason reason, String until, String due) {
        assertThat(deadlines
                        .onHold(resolveBy("11-25 10:00"), reason, at(until), at("11-23 10:00"))
                        .dueAt())
                .isEqualTo(at(due));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | 11-30 12:00
            true  | 11-27 20:00
            """)
    void resumingGivesBackTheRemainingTime(boolean urgent, String due) {
        OnHold hold = new OnHold(OnHold.Reason.RESIDENT, at("11-23 10:00"));

        assertThat(deadlines
                        .resumed(resolveBy("11-23 14:00"), hold, urgent, at("11-27 16:00"))
                        .resolveBy())
                .isEqualTo(at(due));
    }

    @Test
    void theFeedbackPeriodIncludesTheWeekend() {
        assertThat(deadlines.resolved(resolveBy("11-30 10:00"), at("11-27 16:00")))
                .isEqualTo(assignment("11-28 16:00", "11-30 16:00", null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | 11-30 10:00
            false |
            """)
    void closingLeavesOnlyTheOptionalLaterCheck(boolean checkAgain, String check) {
        assertThat(deadlines.closed(resolveBy("11-03 10:00"), checkAgain, at("11-02 10:00")))
                .isEqualTo(assignment(check, null, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPENED      | 11-23 12:00
            DISPATCHED  | 11-23 12:00
            ACCEPTED    | 11-24 10:00
            IN_PROGRESS | 11-24 10:00
            """)
    void restartsTheLimitOfThePendingStep(TicketStatus status, String due) {
        assertThat(deadlines
                        .restarted(resolveBy("11-23 10:00"), status, LIMITS, false, at("11-23 10:00"))
                        .dueAt())
                .isEqualTo(at(due));
    }

    private static Assignment resolveBy(String time) {
        return assignment(null, time, time);
    }

    private static Assignment assignment(String remind, String due, String resolve) {
        return new Assignment(Level.COMPOUND, "幸福物业", null, at(remind), at(due), at(resolve));
    }
}
