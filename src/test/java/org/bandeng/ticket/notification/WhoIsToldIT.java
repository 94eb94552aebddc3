package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.PriorityService;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.appointment.Appointment;
import org.bandeng.ticket.appointment.AppointmentService;
import org.junit.jupiter.api.Test;

/** The colleagues around an assignee hear of a change, each within their scope. */
class WhoIsToldIT extends PushStories {

    @Test
    void dispatchersHearOfAnEmergencyAtOnceAndWhoAcceptsIt() {
        Colleague inside = colleague(Role.DISPATCHER, INSIDE);
        Colleague outside = colleague(Role.DISPATCHER, OUTSIDE);
        Colleague fitter = colleague(Role.STEWARD, null);
        program.rows(
                "insert into post (staff_id, role, place_id, rank, duty) values (%d, '物业维修', %d, 1, '') returning id"
                        .formatted(fitter.id().value(), place().value()));
        program.bean(AreaRoleRepository.class).invalidateCache();

        TicketNumber number = report(true);
        assertThat(pushes(inside, number).get("work-alerted")).contains(ROOM, fitter.name());
        assertThat(pushes(outside, number)).isEmpty();

        fitter.phone().says("接单 " + number);
        assertThat(pushes(inside, number).get("work-taken")).contains(fitter.name() + "已经接单");
    }

    @Test
    void dispatchersAreAlertedWhenARepairBecomesAnEmergency() {
        Colleague inside = colleague(Role.DISPATCHER, INSIDE);
        Colleague fitter = colleague(Role.STEWARD, null);
        TicketNumber number = report(false);
        assign(number, fitter);
        fitter.phone().says("接单 " + number);

        program.bean(PriorityService.class).raiseAlarm(number, "紧急：里面有人").block();

        assertThat(pushes(inside, number).values()).anyMatch(text -> text.contains("里面有人"));
    }

    @Test
    void nobodyIsReleasedFromAnEmergencyBeforeSomebodyAcceptsIt() {
        Colleague first = colleague(Role.STEWARD, null);
        Colleague second = colleague(Role.STEWARD, null);
        TicketNumber number = report(true);
        assign(number, first);

        assign(number, second);
        assertThat(pushes(first, number)).containsOnlyKeys("work-offered", "work-passed-on");
        assertThat(pushes(first, number).get("work-passed-on"))
                .contains("还没有人接")
                .doesNotContain("不用办");

        second.phone().says("接单 " + number);
        assertThat(pushes(first, number).get("work-taken"))
                .contains(second.name(), "不用办")
                .doesNotContain("砸墙");
    }

    @Test
    void dispatchersHearOfADeadlineThatOnlyTheRepairerHasMoved() {
        Colleague inside = colleague(Role.DISPATCHER, INSIDE);
        Colleague outside = colleague(Role.DISPATCHER, OUTSIDE);
        Colleague fitter = colleague(Role.STEWARD, null);
        AppointmentService visits = program.bean(AppointmentService.class);
        TicketNumber number = report(false);
        assign(number, fitter);

        visits.propose(number, Actor.RESIDENT, inDays(30), "").block();
        visits.confirm(
                        number,
                        Actor.steward(fitter.id()),
                        ticket(number).proposal().time(),
                        "")
                .block();
        assertThat(pushes(inside, number)).doesNotContainKey("work-postponed");

        visits.set(number, Actor.steward(fitter.id()), inDays(50), "").block();
        assertThat(pushes(inside, number).get("work-postponed")).contains(fitter.name(), "居民还没有");
        assertThat(pushes(outside, number)).isEmpty();
    }

    @Test
    void aTicketIsNotGivenToSomebodyWhoCannotWorkOnIt() {
        TicketNumber number = report(false);
        TicketCommand toViewer = TicketCommand.of(TicketAction.DISPATCH, dispatcher, "")
                .withAssignee(program.bean(StaffRepository.class)
                        .add("viewer" + System.nanoTime(), "只看的同事", Role.VIEWER, "{noop}never-used")
                        .block()
                        .id());

        assertThatThrownBy(() -> service.change(number, toViewer).block()).isInstanceOf(ValidationException.class);
    }

    private Appointment inDays(int days) {
        Instant time = program.bean(Clock.class)
                .instant()
                .truncatedTo(ChronoUnit.HOURS)
                .plus(Duration.ofDays(days));
        return new Appointment(time, time);
    }
}
