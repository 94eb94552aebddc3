package org.bandeng.ticket.routing;

import static org.bandeng.ticket.ChangeReason.DECLINED;
import static org.bandeng.ticket.ChangeReason.NOT_ACCEPTED;
import static org.bandeng.ticket.ChangeReason.NOT_RESOLVED;
import static org.bandeng.ticket.ChangeReason.UNREACHED;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;

/**
 * Who is not offered a ticket again when they come on duty.
 *
 * @param passed those who have declined it, let its time pass, or were relieved of it by a person
 * @param closed the levels that a person or failed work has taken it from
 */
public record PastOffers(Set<StaffId> passed, Set<Level> closed) {

    public static final PastOffers NONE = new PastOffers(Set.of(), Set.of());

    private static final Set<ChangeReason> FAILURES = EnumSet.of(DECLINED, NOT_ACCEPTED, NOT_RESOLVED, UNREACHED);

    /** Reads a ticket's events, oldest first. */
    public static PastOffers of(List<TicketEvent> history) {
        Set<StaffId> passed = new HashSet<>();
        Set<Level> closed = EnumSet.noneOf(Level.class);
        for (int i = 1; i < history.size(); i++) {
            Ticket before = history.get(i - 1).ticket();
            TicketEvent event = history.get(i);
            StaffId former = before.assignee();
            if (former != null && (isDeliberate(event) || FAILURES.contains(event.cause()))) {
                passed.add(former);
            }
            if (isDeliberate(event)
                    && (event.action() != TicketAction.DISPATCH
                            || event.ticket().assignee() == null)) {
                closed = closedBy(event, before);
            } else if (event.ticket().level().compareTo(before.level()) < 0) {
                // Another place, category or priority has routed it anew.
                closed.remove(event.ticket().level());
            }
        }
        return new PastOffers(passed, closed);
    }

    boolean allows(Level level) {
        return !closed.contains(level);
    }

    private static boolean isDeliberate(TicketEvent event) {
        return event.cause() != ChangeReason.UNDONE
                && switch (event.action()) {
                    case DISPATCH, ESCALATE ->
                        event.cause() == NOT_RESOLVED || (event.actor().staff() != null && event.cause() != DECLINED);
                    case REOPEN -> true;
                    default -> false;
                };
    }

    /** A dispatcher who gives a ticket to its own office, and to no person, wants it to stay there. */
    private static Set<Level> closedBy(TicketEvent event, Ticket before) {
        Ticket after = event.ticket();
        Set<Level> closed = EnumSet.range(Level.BUILDING, after.level());
        if (event.action() != TicketAction.DISPATCH || after.assignee() != null || after.level() != before.level()) {
            closed.remove(after.level());
        }
        return closed;
    }
}
