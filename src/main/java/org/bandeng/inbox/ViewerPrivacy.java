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

    public static Ticket maskFor(Ticket ticket, StaffUser user) {
        return user.isHandler() ? ticket : ticket.mapTexts(PersonalData::mask);
    }

    public static TicketEvent maskFor(TicketEvent event, StaffUser user) {
        return user.isHandler()
                ? event
                : new TicketEvent(
                        event.id(),
                        event.action(),
                        event.actor(),
                        maskFor(event.ticket(), user),
                        event.cause(),
                        PersonalData.mask(event.note()),
                        event.isPrivate());
    }
}
