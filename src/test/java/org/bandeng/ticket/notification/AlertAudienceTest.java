package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.support.SampleTown;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertAudienceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # urgent | overdue | the office                         | who is told
            false    | true    | viewer-in handler-out              | viewer-in
            true     | false   | handler-in viewer-in handler-out   | handler-in viewer-in
            true     | true    | handler-in viewer-out handler-out  | handler-in handler-out
            true     | false   | viewer-in viewer-out admin-out     | viewer-in admin-out
            true     | false   | handler-in-unreachable handler-out | handler-in-unreachable handler-out
            true     | false   | viewer-out                         | viewer-out
            true     | false   | viewer-out admin-in-unreachable    | viewer-out admin-in-unreachable
            """)
    void onlyAnEmergencyLeavesItsScope(boolean urgent, boolean overdue, String office, String told) {
        Assignment nobody = new Assignment(Level.COMMUNITY, "社区服务中心", null, null, Instant.EPOCH, Instant.EPOCH);
        Ticket ticket = SampleTown.complaint(TicketStatus.DISPATCHED, nobody, urgent);

        assertThat(AlertAudience.of(
                        ticket,
                        overdue,
                        Stream.of(office.split(" "))
                                .map(AlertAudienceTest::colleague)
                                .toList()))
                .map(each -> each.member().name())
                .containsExactly(told.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"dispatcher-in, false", "dispatcher-out, true", "dispatcher-in-unreachable, true", "handler-in, true"})
    void leaveSilencesNoArea(String present, boolean toldOnLeave) {
        Assignment nobody = new Assignment(Level.COMMUNITY, "社区服务中心", null, null, Instant.EPOCH, Instant.EPOCH);
        StaffId id = new StaffId(2);
        StaffMember.Role role = StaffMember.Role.DISPATCHER;
        AlertAudience.Colleague away = new AlertAudience.Colleague(
                new StaffMember(id, "away", "away", role, null),
                new TicketVisibility(id, role, Scope.EVERYWHERE),
                true);

        List<AlertAudience.Colleague> told = AlertAudience.withoutLeave(
                SampleTown.complaint(TicketStatus.DISPATCHED, nobody, true),
                List.of(colleague(present), away),
                id::equals);

        assertThat(told.contains(away)).isEqualTo(toldOnLeave);
    }

    private static AlertAudience.Colleague colleague(String name) {
        StaffMember.Role role =
                StaffMember.Role.valueOf(name.substring(0, name.indexOf('-')).toUpperCase(Locale.ROOT));
        Scope scope = name.contains("-in") ? Scope.EVERYWHERE : Scope.of(Set.of());
        StaffId id = new StaffId(1);
        return new AlertAudience.Colleague(
                new StaffMember(id, name, name, role, null),
                new TicketVisibility(id, role, scope),
                !name.endsWith("unreachable"));
    }
}
