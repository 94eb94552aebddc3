package org.bandeng.inbox;

import org.bandeng.nlu.PersonalData;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.web.StaffUser;

/**
 * Masks personal data in the texts of residents and staff for users who may only view tickets. Pages and exports that show
 * tickets must use it.
 */
public final class ViewerPrivacy {

    private ViewerPrivacy() {}

    public static Ticket shown(Ticket ticket, StaffUser user) {
        return user.isHandler() ? ticket : ticket.worded(PersonalData::masked);
    }

    public static TicketEvent shown(TicketEvent event, StaffUser user) {
        return user.isHandler()
                ? event
                : new TicketEvent(
                        event.id(),
                        event.action(),
                        event.actor(),
                        shown(event.ticket(), user),
                        event.cause(),
                        PersonalData.masked(event.note()),
                        event.isPrivate());
    }
}
