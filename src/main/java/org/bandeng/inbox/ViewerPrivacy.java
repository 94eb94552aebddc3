package org.bandeng.inbox;

import org.bandeng.nlu.PersonalData;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.web.StaffUser;

/**
 * What staff see of the words of residents and colleagues: who only looks at tickets sees neither names nor numbers of people in them. Every
 * page and every file with tickets takes them from here.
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
