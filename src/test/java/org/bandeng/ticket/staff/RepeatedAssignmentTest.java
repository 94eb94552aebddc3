package org.bandeng.ticket.staff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.support.SampleTown.at;

import org.bandeng.community.StaffId;
import org.bandeng.support.SampleTown;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that staff cannot win time by dispatching a ticket to whoever already has it. */
class RepeatedAssignmentTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            DISPATCHED, 1, 1, ,          true
            DISPATCHED, 1, 1, COMPOUND,  true
            DISPATCHED,  ,  , ,          true
            DISPATCHED, 1, 2, ,          false
            DISPATCHED, 1,  , ,          false
            DISPATCHED,  , 1, ,          false
            DISPATCHED, 1, 1, COMMUNITY, false
            OPENED,      ,  , ,          false
            """)
    void aDispatchRepeatsItselfIfNeitherPersonNorLevelChanges(
            TicketStatus status, @Nullable Long has, @Nullable Long gets, @Nullable Level level, boolean repeats) {
        Assignment assignment = new Assignment(Level.COMPOUND, "幸福物业", staff(has), null, at("11-23 12:00"), null);
        Ticket ticket = SampleTown.complaint(status, assignment, false);

        assertThat(ManualActions.repeatsAssignment(ticket, staff(gets), level)).isEqualTo(repeats);
    }

    private static @Nullable StaffId staff(@Nullable Long id) {
        return id == null ? null : new StaffId(id);
    }
}
