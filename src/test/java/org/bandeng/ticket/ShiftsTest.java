package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.ticket.SampleTickets.at;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bandeng.community.AreaRole;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.bandeng.ticket.routing.PastOffers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tickets in an estate whose two electricians work by day. */
class ShiftsTest {

    private static final PlaceId ESTATE =
            SampleTickets.DEMO.ofKind(Place.Kind.COMPOUND).get(0).id();
    private static final StaffId ZHENG = new StaffId(1);
    private static final StaffId FENG = new StaffId(2);
    private static final Actor CLERK = Actor.staff(new StaffId(9));
    private static final RoleAssignments ROLES = new RoleAssignments(List.of(
            post(ZHENG, "电工", "mon-fri 8:00-17:00"),
            post(FENG, "电工", "mon-sat 13:00-20:00"),
            post(new StaffId(3), "红管家", "")));

    private final List<TicketEvent> history = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-11-23T08:00 | 2026-11-23T10:00 | 2026-11-23T20:00
            2026-11-23T15:00 | 2026-11-23T17:00 | 2026-11-23T20:00
            2026-11-23T19:00 | 2026-11-24T09:00 | 2026-11-24T11:00
            2026-11-23T23:00 | 2026-11-24T10:00 | 2026-11-24T12:00
            2026-11-28T21:00 | 2026-11-30T10:00 | 2026-11-30T12:00
            2026-09-30T22:00 | 2026-10-08T10:00 | 2026-10-08T12:00
            """)
    void aMatterForTodayIsDueWhileSomebodyWorks(String reported, String accept, String resolve) {
        assertThat(routed(reported, new RoutingCriteria("lighting", ESTATE, false, true, "楼道灯坏了")))
                .extracting(Assignment::dueAt, Assignment::resolveBy)
                .containsExactly(at(accept), at(resolve));
    }

    @Test
    void anEmergencyIsDueAtNightToo() {
        assertThat(routed("2026-11-23T23:00", new RoutingCriteria("lighting", ESTATE, true))
                        .dueAt())
                .isEqualTo(at("2026-11-23T23:15"));
    }

    @Test
    void theEveningsLampIsOfferedWhenTheShiftBegins() {
        Assignment evening = reportLamp();

        assertThat(offerAt("2026-11-24T07:59")).isEmpty();
        assertThat(offerAt("2026-11-24T08:00")).contains(evening.withAssignee(ZHENG));
    }

    @ParameterizedTest
    @CsvSource({"NOT_ACCEPTED", "DECLINED"})
    void aTicketComesBackDownForTheNextShift(ChangeReason cause) {
        reportLamp();
        moves(TicketAction.DISPATCH, Actor.SYSTEM, ChangeReason.ROUTED, Level.COMPOUND, ZHENG);
        moves(
                TicketAction.ESCALATE,
                cause == ChangeReason.DECLINED ? Actor.staff(ZHENG) : Actor.SYSTEM,
                cause,
                Level.COMMUNITY,
                null);

        assertThat(offerAt("2026-11-24T12:00")).isEmpty();
        assertThat(offerAt("2026-11-24T13:00").orElseThrow())
                .extracting(Assignment::level, Assignment::assignee)
                .containsExactly(Level.COMPOUND, FENG);
    }

    @ParameterizedTest
    @CsvSource({"ESCALATE, COMMUNITY", "DISPATCH, COMPOUND"})
    void aTicketStaysWhereTheClerkPutIt(TicketAction action, Level level) {
        reportLamp();
        moves(action, CLERK, null, level, null);

        assertThat(offerAt("2026-11-24T13:00")).isEmpty();
    }

    @Test
    void anUndoneAssignmentKeepsNobodyOut() {
        reportLamp();
        moves(TicketAction.DISPATCH, CLERK, null, Level.COMPOUND, FENG);
        moves(TicketAction.DISPATCH, CLERK, ChangeReason.UNDONE, Level.COMPOUND, null);

        assertThat(offerAt("2026-11-24T08:00")).map(Assignment::assignee).contains(ZHENG);
    }

    @Test
    void failedWorkDoesNotComeBackDown() {
        reportLamp();
        moves(TicketAction.REOPEN, Actor.SYSTEM, ChangeReason.LOW_MARK, Level.COMMUNITY, null);

        assertThat(offerAt("2026-11-24T13:00")).isEmpty();
    }

    private Assignment reportLamp() {
        Assignment evening = routed("2026-11-23T21:00", new RoutingCriteria("lighting", ESTATE, false));
        assertThat(evening.assignee()).isNull();
        Ticket lamp = SampleTickets.dispatchedAt(at("2026-11-23T21:00"))
                .withPlace(ESTATE)
                .withAssignment(evening);
        history.add(new TicketEvent(1, TicketAction.DISPATCH, Actor.SYSTEM, lamp, ChangeReason.ROUTED, "", false));
        return evening;
    }

    private void moves(
            TicketAction action, Actor actor, @Nullable ChangeReason cause, Level level, @Nullable StaffId assignee) {
        Assignment next = new Assignment(
                level,
                "某单位",
                assignee,
                null,
                lamp().dueAt(),
                lamp().assignment().resolveBy());
        history.add(new TicketEvent(history.size() + 1L, action, actor, lamp().withAssignment(next), cause, "", false));
    }

    private Ticket lamp() {
        return history.get(history.size() - 1).ticket();
    }

    private Optional<Assignment> offerAt(String time) {
        return policyAt(time).offer(lamp(), PastOffers.of(history));
    }

    private static Assignment routed(String time, RoutingCriteria criteria) {
        return policyAt(time).byRule(criteria).orElseThrow().assignment();
    }

    private static AssignmentPolicy policyAt(String time) {
        return SampleTickets.dispatching(ROLES, at(time));
    }

    private static AreaRole post(StaffId id, String title, String duty) {
        StaffMember holder =
                new StaffMember(id, "user" + id.value(), "师傅" + id.value(), StaffMember.Role.HANDLER, null);
        return new AreaRole(
                holder,
                title,
                ESTATE,
                null,
                1,
                BusinessCalendar.parseDutyHours(duty).orElseThrow());
    }
}
