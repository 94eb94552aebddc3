package org.bandeng.ticket.staff;

import static org.bandeng.ticket.TicketAction.ACCEPT;
import static org.bandeng.ticket.TicketAction.DECLINE;
import static org.bandeng.ticket.TicketAction.DISPATCH;
import static org.bandeng.ticket.TicketAction.ESCALATE;
import static org.bandeng.ticket.TicketAction.NOTE;
import static org.bandeng.ticket.TicketAction.REOPEN;
import static org.bandeng.ticket.TicketAction.RESOLVE;
import static org.bandeng.ticket.TicketAction.RESTORE;
import static org.bandeng.ticket.TicketAction.RESUME;
import static org.bandeng.ticket.TicketAction.START;
import static org.bandeng.ticket.TicketAction.WAIT;
import static org.bandeng.ticket.TicketAction.WITHDRAW;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;

/** The rules for the actions that staff perform on a ticket's page or through the API. */
public final class ManualActions {

    /** In page order. */
    public static final List<TicketAction> ALL =
            List.of(ACCEPT, START, RESUME, RESOLVE, NOTE, DISPATCH, WAIT, DECLINE, ESCALATE, REOPEN, WITHDRAW, RESTORE);

    public static final int MAX_NOTE_LENGTH = 300;

    /** Handlers may perform these only on their own tickets. */
    private static final Set<TicketAction> ON_OWN_TICKETS = Set.of(DISPATCH, DECLINE, WITHDRAW);

    private static final Set<TicketAction> NEED_NOTE = Set.of(RESOLVE, NOTE, WAIT, DECLINE, ESCALATE, WITHDRAW);

    private ManualActions() {}

    public static boolean isPermitted(StaffMember.Role role, StaffId staff, TicketAction action, Ticket ticket) {
        return role.isAtLeast(StaffMember.Role.DISPATCHER)
                || role.isAtLeast(StaffMember.Role.HANDLER)
                        && (staff.equals(ticket.assignee()) || !ON_OWN_TICKETS.contains(action));
    }

    /** Throws {@link ValidationException} if the note is too long, or missing where it is needed. */
    public static void checkNote(TicketAction action, Ticket ticket, String note) {
        ValidationException.require(note.length() <= MAX_NOTE_LENGTH, "note", "");
        if (note.isEmpty()) {
            ValidationException.require(!NEED_NOTE.contains(action), "note", "");
            ValidationException.require(action != DISPATCH || !isTaken(ticket), "reason", "");
        }
    }

    /** Returns whether somebody is already working on the ticket. */
    public static boolean isTaken(Ticket ticket) {
        return Set.of(TicketStatus.ACCEPTED, TicketStatus.IN_PROGRESS, TicketStatus.WAITING)
                .contains(ticket.status());
    }

    /** Returns whether a dispatch repeats the current assignment, which would only extend the deadline. */
    public static boolean repeatsAssignment(Ticket ticket, @Nullable StaffId assignee, @Nullable Level level) {
        return ticket.status() == TicketStatus.DISPATCHED
                && Objects.equals(ticket.assignee(), assignee)
                && (level == null || level == ticket.level());
    }
}
