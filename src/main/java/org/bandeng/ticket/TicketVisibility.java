package org.bandeng.ticket;

import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.jspecify.annotations.Nullable;

/**
 * The tickets a staff member may see: those in their scope and those assigned to them.
 *
 * @param staff null if only the scope counts
 */
public record TicketVisibility(@Nullable StaffId staff, Scope scope) {

    /** Every ticket. */
    public static final TicketVisibility ALL = new TicketVisibility(null, Scope.EVERYWHERE);

    /** Returns whether the ticket is visible. */
    public boolean covers(Ticket ticket) {
        return scope.contains(ticket.place()) || staff != null && staff.equals(ticket.assignee());
    }
}
