package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Labels;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.Proposal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who hears of a change. A ticket is written as its status, its assignee (0 for none) and what else holds for it. */
class TicketChangeTest {

    private static final Instant NOW = Instant.parse("2026-11-23T02:00:00Z");
    private static final Appointment TOMORROW =
            new Appointment(NOW.plus(Duration.ofDays(1)), NOW.plus(Duration.ofDays(1)));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # before             | event                           | after                     | reporters                            | assignee                    | former         | office
            ACCEPTED 1           | RELOCATE RESIDENT               | ACCEPTED 1 moved          | relocated                            | work-relocated              | -              | -
            ACCEPTED 1           | RELOCATE STAFF                  | ACCEPTED 1                | -                                    | -                           | -              | -
            ACCEPTED 1 visit     | RELOCATE STAFF                  | DISPATCHED 2 moved wanted | relocated dispatched appointment-reassigned | work-offered         | work-passed-on | -
            ACCEPTED 1           | RECATEGORIZE STAFF              | DISPATCHED 0 later        | dispatched-to-office                 | -                           | work-passed-on | -
            DISPATCHED 1 visit   | ACCEPT STAFF                    | ACCEPTED 2 wanted later   | accepted appointment-reassigned      | appointment-proposed        | work-taken     | -
            DISPATCHED 0 visit   | DISPATCH STAFF                  | DISPATCHED 1 visit        | dispatched                           | work-offered appointment-agreed | -          | -
            ACCEPTED 1 offer     | DECLINE STEWARD                 | DISPATCHED 2              | dispatched appointment-cancelled     | work-offered                | work-passed-on | -
            DISPATCHED 1         | DISPATCH SYSTEM NOT_ACCEPTED    | DISPATCHED 2 later        | dispatched                           | work-offered                | work-passed-on | -
            DISPATCHED 1 urgent  | DISPATCH SYSTEM NOT_ACCEPTED    | DISPATCHED 2 urgent later | -                                    | work-offered                | work-passed-on | -
            DISPATCHED 1 urgent  | ESCALATE SYSTEM NOT_ACCEPTED    | DISPATCHED 0 urgent later | -                                    | -                           | work-passed-on | work-unassigned
            ACCEPTED 1 urgent    | DECLINE STEWARD                 | DISPATCHED 2 urgent later | dispatched                           | work-offered                | work-passed-on | work-alerted
            DISPATCHED 1 urgent  | RELOCATE RESIDENT               | DISPATCHED 1 urgent moved | relocated                                    | work-relocated              | -              | work-alerted
            ACCEPTED 1           | NOTE SYSTEM CALENDAR_CHANGED    | ACCEPTED 1 later          | deadline-changed                     | work-deadline-changed       | -              | -
            ACCEPTED 1           | NOTE SYSTEM PLACE_RENAMED       | ACCEPTED 1 moved          | relocated                            | work-relocated              | -              | -
            WAITING 1            | RESUME STEWARD                  | IN_PROGRESS 1             | deadline-changed                     | work-resumed                | -              | -
            ACCEPTED 1           | TAG STAFF                       | ACCEPTED 1                | -                                    | -                           | -              | -
            ACCEPTED 1           | URGE RESIDENT                   | ACCEPTED 1 later          | deadline-changed                     | work-urged work-deadline-changed | -         | -
            ACCEPTED 1 visit     | WITHDRAW STAFF                  | WITHDRAWN 1               | withdrawn appointment-dropped        | work-withdrawn              | -              | -
            WITHDRAWN 1          | RESTORE RESIDENT                | DISPATCHED 2 wanted       | reopened appointment-restored        | work-offered                | -              | -
            RESOLVED 1 visit     | REOPEN STAFF UNDONE             | ACCEPTED 1 visit          | reopened appointment-agreed          | work-resumed appointment-agreed | -          | -
            ACCEPTED 1 visit     | RESOLVE STAFF                   | RESOLVED 1 visit          | resolved                             | work-resolved               | -              | -
            """)
    void eachSideGetsItsNotices(
            String before,
            String event,
            String after,
            String reporters,
            String assignee,
            String former,
            String office) {
        TicketChange change = new TicketChange(event("NOTE STAFF", ticket(before)), event(event, ticket(after)));
        VisitChange visit = new VisitChange(change);

        assertThat(words(List.of(change.toReporters(), change.consequenceToReporters()), visit.toReporter()))
                .isEqualTo(reporters);
        assertThat(words(change.toAssignee(), visit.toAssignee())).isEqualTo(assignee);
        assertThat(words(List.of(change.toFormerAssignee()), Optional.empty())).isEqualTo(former);
        assertThat(words(List.of(change.toDispatchers()), Optional.empty())).isEqualTo(office);
    }

    private static String words(List<String> notices, Optional<VisitChange.News> visit) {
        String all = Stream.concat(notices.stream(), visit.map(VisitChange.News::wording).stream())
                .filter(notice -> !notice.isEmpty())
                .collect(Collectors.joining(" "));
        return all.isEmpty() ? "-" : all;
    }

    private static TicketEvent event(String text, Ticket ticket) {
        String[] words = text.split(" ", -1);
        Actor.Kind kind = Actor.Kind.valueOf(words[1]);
        Actor actor = new Actor(kind, kind == Actor.Kind.STAFF || kind == Actor.Kind.STEWARD ? new StaffId(9) : null);
        return new TicketEvent(
                1,
                TicketAction.valueOf(words[0]),
                actor,
                ticket,
                words.length > 2 ? ChangeReason.valueOf(words[2]) : null,
                "",
                false);
    }

    private static Ticket ticket(String text) {
        List<String> words = List.of(text.split(" ", -1));
        long assignee = Long.parseLong(words.get(1));
        Instant due = NOW.plus(Duration.ofDays(words.contains("later") ? 3 : 2));
        Proposal.Side side = words.contains("offer") ? Proposal.Side.STAFF : Proposal.Side.RESIDENT;
        return new Ticket(
                new TicketId(1),
                new TicketNumber(1010),
                new ResidentId(1),
                "lighting",
                "照明报修",
                "灯坏了",
                "灯坏了",
                "",
                null,
                words.contains("moved") ? "5号楼" : "3号楼",
                ParkingDetails.NONE,
                words.contains("urgent"),
                TicketStatus.valueOf(words.get(0)),
                new Assignment(Level.COMPOUND, "物业", assignee == 0 ? null : new StaffId(assignee), null, due, due),
                null,
                null,
                Labels.NONE,
                null,
                words.contains("visit") ? TOMORROW : null,
                words.contains("offer") || words.contains("wanted") ? Proposal.of(side, TOMORROW) : null,
                5,
                NOW,
                NOW,
                null,
                false);
    }
}
