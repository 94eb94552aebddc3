package org.bandeng.ticket.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import org.bandeng.TownStories;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.data.Sql;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.reactive.TransactionalOperator;

/** Each story begins on a Monday at 9:00, with a calendar that knows no holidays. */
@Tag(Tags.SLOW)
class CalendarChangeIT extends TownStories {

    private static final String PLAIN = "hours:\n  mon-fri: [9:00-17:00]\n";

    private final String shipped =
            program.bean(PublishedDialogs.class).release().texts().get("calendar.yaml");

    @BeforeEach
    void noHolidaysAreKnown() {
        publish(PLAIN);
    }

    @AfterEach
    void theShippedCalendarReturns() {
        publish(shipped);
    }

    @Test
    void aPublishedHolidayMovesOrdinaryDeadlinesAndBack() throws Exception {
        TicketNumber lamp = TestResident.of(program).reports("7号楼2单元楼道灯坏了");
        TicketNumber fire = TestResident.numberIn(TestResident.of(program).says("7号楼1单元着火了"));

        publish(withHoliday(today()));

        assertThat(ticket(lamp).dueAt()).isEqualTo(at(1, "11:00"));
        assertThat(ticket(lamp).assignment().resolveBy()).isEqualTo(at(2, "15:00"));
        assertThat(ticket(fire).dueAt()).isEqualTo(at(0, "09:15"));
        assertThat(page("/inbox/tickets/" + lamp).text()).contains("时限重新算过");

        publish(PLAIN);

        assertThat(ticket(lamp).dueAt()).isEqualTo(at(0, "11:00"));
    }

    @Test
    void aDeadlineThatPassedOnAHolidayIsNotMissed() throws Exception {
        TicketNumber lamp = TestResident.of(program).reports("7号楼1单元楼道灯坏了");
        try (Connection database = program.openDatabase();
                Statement statement = database.createStatement()) {
            // The lock holds the job back until the deadline has passed, as a stopped program would.
            database.setAutoCommit(false);
            statement.execute("lock table deadline_calendar");
            save(withHoliday(today()));
            await("the job").until(() -> {
                try (ResultSet waiting = statement.executeQuery(
                        "select 1 from pg_locks where not granted and relation = 'deadline_calendar'::regclass")) {
                    return waiting.next();
                }
            });
            clock.becomes(today() + "T15:00");
            database.rollback();
        }

        await().untilAsserted(() -> assertThat(ticket(lamp).dueAt()).isEqualTo(at(1, "11:00")));
        assertThat(ticket(lamp).level()).isEqualTo(Level.COMPOUND);
        assertThat(program.rows("select 1 from ticket where late_since is null and number = " + lamp))
                .hasSize(1);
    }

    @Test
    void aStartNoticesWhatChangedWhileStopped() {
        TicketNumber lamp = TestResident.of(program).reports("7号楼3单元楼道灯坏了");
        program.rows("update deadline_calendar set content = '" + PLAIN.replace("9:00", "10:00") + "'");

        startedAnew().run().block();
        startedAnew().run().block();

        // The calendar before the stop had one working hour until 11:00.
        assertThat(ticket(lamp).dueAt()).isEqualTo(at(0, "10:00"));
    }

    @Test
    void onlyAdministratorsAreWarnedOfAMissingYear() throws Exception {
        assertThat(page("/inbox").text()).contains("还没有 " + today().getYear() + " 年的放假安排");
        assertThat(page("/inbox/rules").text()).contains("年的放假安排");
        Clerk colleague = new Clerk(program);
        colleague.logIn("wangfang", "never-used");
        assertThat(shown(colleague, "/inbox").text()).doesNotContain("年的放假安排");

        publish(withHoliday(today()) + "  %d:\n    holidays: [01-01]\n".formatted(today().getYear() + 1));

        assertThat(page("/inbox").text()).doesNotContain("年的放假安排");
    }

    private static DeadlineRescheduler startedAnew() {
        return new DeadlineRescheduler(
                new PublishedRouting(program.bean(PublishedDialogs.class), program.bean(Clock.class)),
                program.bean(TicketRepository.class),
                program.bean(TicketService.class),
                program.bean(OrganisationRepository.class),
                program.bean(ChangeFeed.class),
                program.bean(Sql.class),
                program.bean(TransactionalOperator.class),
                clock);
    }

    private static String withHoliday(LocalDate day) {
        return PLAIN + "years:\n  %d:\n    holidays: [%tm-%td]\n".formatted(day.getYear(), day, day);
    }

    private static void save(String calendar) {
        program.bean(DialogPublisher.class)
                .publish("calendar.yaml", former -> calendar, wangFang.id(), "")
                .block();
    }

    /** Publishes a calendar and waits until all deadlines follow it. */
    private static void publish(String calendar) {
        save(calendar);
        await("the deadlines")
                .until(() -> program.rows("select content from deadline_calendar where previous is null").stream()
                        .anyMatch(row -> calendar.equals(row.get("content"))));
    }

    private static Instant at(int daysAhead, String time) {
        return today().plusDays(daysAhead)
                .atTime(LocalTime.parse(time))
                .atZone(clock.getZone())
                .toInstant();
    }
}
