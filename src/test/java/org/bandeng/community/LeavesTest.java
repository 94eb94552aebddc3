package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import org.bandeng.support.SampleTown;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeavesTest {

    private static final BusinessCalendar ALWAYS = BusinessCalendar.alwaysOpen();
    private static final StaffMember ZHAO = SampleTown.steward(1, "赵师傅");
    private static final RoleAssignments ROLES = new RoleAssignments(
            List.of(new AreaRole(ZHAO, "电工", null, null, 1, ALWAYS)),
            new Workload(),
            Map.of(),
            new Leaves(Map.of(ZHAO.id(), LocalDate.of(2027, 1, 4))));

    @ParameterizedTest
    @CsvSource({"2027-01-03T23:59, false", "2027-01-04T00:00, true"})
    void nobodyIsAskedBeforeTheirDayOfReturn(LocalDateTime now, boolean asked) {
        assertThat(List.of(ROLES, ROLES.ignoringDuty())).allSatisfy(roles -> {
            assertThat(roles.isOnDuty(ZHAO.id(), ALWAYS, now)).isEqualTo(asked);
            assertThat(roles.onDutyFor(
                            List.of("电工"), RoleAssignments.Reach.OWN_AREA, null, SampleTown.DIRECTORY, ALWAYS, now))
                    .hasSize(asked ? 1 : 0);
        });
    }
}
