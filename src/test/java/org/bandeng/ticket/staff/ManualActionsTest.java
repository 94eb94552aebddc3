package org.bandeng.ticket.staff;

import static org.assertj.core.api.Assertions.assertThat;

import org.assertj.core.api.Assertions;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.SampleTickets;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualActionsTest {

    private static final StaffId WANG = new StaffId(1);

    @ParameterizedTest
    @CsvSource(textBlock = """
            DISPATCHER, 2, WITHDRAW, true
            HANDLER,    1, WITHDRAW, true
            HANDLER,    2, WITHDRAW, false
            HANDLER,    2, DISPATCH, false
            HANDLER,    2, RESOLVE,  true
            VIEWER,     1, NOTE,     false
            """)
    void handlersGiveAwayOnlyTheirOwnTickets(
            StaffMember.Role role, long staff, TicketAction action, boolean permitted) {
        Ticket ticket = SampleTickets.standing(TicketStatus.ACCEPTED, WANG);

        assertThat(ManualActions.isPermitted(role, new StaffId(staff), action, ticket))
                .isEqualTo(permitted);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            ACCEPT,   DISPATCHED, 0,
            DISPATCH, DISPATCHED, 0,
            DISPATCH, ACCEPTED,   0,   reason
            DISPATCH, WAITING,    0,   reason
            RESOLVE,  ACCEPTED,   0,   note
            RESOLVE,  ACCEPTED,   300,
            RESOLVE,  ACCEPTED,   301, note
            """)
    void someActionsNeedAShortNote(TicketAction action, TicketStatus status, int length, String problem) {
        ValidationException rejected = Assertions.catchThrowableOfType(
                ValidationException.class,
                () -> ManualActions.checkNote(action, SampleTickets.standing(status, WANG), "好".repeat(length)));

        assertThat(rejected == null ? null : rejected.code()).isEqualTo(problem);
    }
}
