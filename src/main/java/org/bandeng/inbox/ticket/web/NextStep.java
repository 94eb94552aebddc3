package org.bandeng.inbox.ticket.web;

import java.time.Instant;
import java.util.List;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;

/** Chooses the main button of a ticket's page. Pure. */
final class NextStep {

    private NextStep() {}

    /**
     * Returns the action that the user should take now; an empty string while it is a colleague's turn.
     *
     * @param offered the actions that the user may take
     */
    static String of(StaffId user, Ticket ticket, List<String> offered, Instant now) {
        return wanted(user, ticket, now).stream()
                .filter(offered::contains)
                .findFirst()
                .orElse("");
    }

    private static List<String> wanted(StaffId user, Ticket ticket, Instant now) {
        boolean unaccepted = ticket.allows(TicketAction.ACCEPT);
        if (!ticket.status().isOpen()) {
            return List.of("restore");
        }
        if (user.equals(ticket.assignee()) || (ticket.urgent() && unaccepted)) {
            return List.of("accept", "resume", "resolve");
        }
        if (ticket.assignee() == null || ticket.isOverdue(now)) {
            return unaccepted ? List.of("dispatch", "accept") : List.of("resolve");
        }
        return List.of();
    }
}
