package org.bandeng.ticket.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.ResidentId;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.SampleTickets;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The office works from 9 to 17. The ticket was assigned on Monday 11-23 at 16:00, and the holiday is Tuesday. */
class CalendarChangeTest {

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");
    private static final BusinessCalendar PLAIN =
            BusinessCalendar.parseDutyHours("mon-fri 9:00-17:00").orElseThrow();
    private static final BusinessCalendar WITH_HOLIDAY =
            new BusinessCalendar(PLAIN.week(), Set.of(LocalDate.of(2026, 11, 24)), Set.of());
    private static final long EVENT = 5;
    private static final CalendarChange NEW_HOLIDAY = new CalendarChange(PLAIN, WITH_HOLIDAY, EVENT, ZONE);
    private static final Assignment RUNNING = deadlines("23T16:30", "24T10:00", "26T12:00");

    @ParameterizedTest
    @CsvSource({"23T16:10", "24T09:30", "24T15:00", "25T09:10"})
    void aHolidayIsAddedWheneverItIsNoticed(String now) {
        assertThat(NEW_HOLIDAY.apply(history(false, RUNNING, null), at(now)))
                .isEqualTo(deadlines("23T16:30", "25T10:00", "27T12:00"));
    }

    @ParameterizedTest
    @CsvSource({"23T16:10, 24T10:00, 26T12:00", "24T12:00, 24T13:00, 26T15:00", "25T09:30, 25T10:00, 27T12:00"})
    void onlyTheRestOfARemovedHolidayCounts(String now, String due, String resolve) {
        assertThat(new CalendarChange(WITH_HOLIDAY, PLAIN, EVENT, ZONE)
                        .apply(history(false, deadlines("23T16:30", "25T10:00", "27T12:00"), null), at(now)))
                .isEqualTo(deadlines("23T16:30", due, resolve));
    }

    @ParameterizedTest
    @CsvSource({"PARTS", "OFFICE"})
    void aHoldKeepsItsEnd(OnHold.Reason reason) {
        assertThat(NEW_HOLIDAY.apply(history(false, RUNNING, new OnHold(reason, at("23T16:00"))), at("23T16:10")))
                .isEqualTo(deadlines("23T16:30", "24T10:00", "27T12:00"));
    }

    @Test
    void anEmergencyKeepsItsDeadlines() {
        assertThat(NEW_HOLIDAY.apply(history(true, RUNNING, null), at("23T16:10")))
                .isEqualTo(RUNNING);
    }

    @Test
    void deadlinesOfTheNewCalendarStay() {
        assertThat(new CalendarChange(PLAIN, WITH_HOLIDAY, EVENT - 1, ZONE)
                        .apply(history(false, RUNNING, null), at("23T16:10")))
                .isEqualTo(RUNNING);
    }

    private static List<TicketEvent> history(boolean urgent, Assignment assignment, OnHold hold) {
        Ticket ticket = new Ticket(
                new TicketId(1),
                SampleTickets.standing(TicketStatus.DISPATCHED, null).number(),
                new ResidentId(1),
                "lighting",
                "照明报修",
                "灯坏了",
                "灯坏了",
                "",
                null,
                "",
                ParkingDetails.NONE,
                urgent,
                hold == null ? TicketStatus.DISPATCHED : TicketStatus.WAITING,
                assignment,
                null,
                hold,
                Labels.NONE,
                null,
                null,
                null,
                1,
                at("23T16:00"),
                at("23T16:00"),
                null,
                false);
        return List.of(new TicketEvent(EVENT, TicketAction.DISPATCH, Actor.SYSTEM, ticket, null, "", false));
    }

    private static Assignment deadlines(String remind, String due, String resolve) {
        return new Assignment(Level.COMPOUND, "物业", null, at(remind), at(due), at(resolve));
    }

    private static Instant at(String dayAndTime) {
        return LocalDateTime.parse("2026-11-" + dayAndTime).atZone(ZONE).toInstant();
    }
}
