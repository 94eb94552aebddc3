package org.bandeng.portal.work.web;

import java.util.List;
import org.bandeng.community.PhoneContacts;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.parking.Car;
import org.bandeng.ticket.price.Price;

/**
 * A ticket as its assignee sees it on the phone.
 *
 * @param own false for an unassigned ticket that they may take
 * @param reporter empty values if they may not call, or if the ticket has ended
 * @param inChat whether the reporter can get messages
 * @param remarks what residents and staff have said since the report, oldest first
 * @param clashes the numbers of their other tickets with a visit at the same time; empty if there is none
 */
record JobView(
        Summary summary,
        boolean own,
        PhoneContacts.ContactDetails reporter,
        boolean inChat,
        boolean needsPhoto,
        List<Attachments.Attachment> media,
        List<Remark> remarks,
        String clashes,
        List<CarView> cars,
        Price price) {

    /**
     * What a row of the day's plan shows. A time is empty if there is none.
     *
     * @param visit the agreed time
     * @param wanted the time that the resident proposes
     * @param offered the time that staff have proposed
     */
    record Summary(Ticket ticket, String due, boolean late, String visit, String wanted, String offered) {}

    /** A car whose owner they may ask to move it, with what the owner has answered. */
    record CarView(Car car, List<Remark> answers) {}

    /**
     * Somebody's words.
     *
     * @param author empty for a resident
     * @param label the message key that says what kind of words they are; empty for ordinary ones
     * @param standsOut whether they say why the job came to its assignee, or that it is done
     */
    record Remark(String author, String time, String text, String label, boolean standsOut) {

        Remark(String author, String time, String text) {
            this(author, time, text, "", false);
        }
    }

    public Ticket ticket() {
        return summary.ticket;
    }

    /** Returns whether a payment can be recorded, which is also possible after closing. A complaint has no price. */
    public boolean offersPayment() {
        return own && ticket().allows(TicketAction.NOTE) && !ticket().aboutCompany();
    }

    /** Returns whether the page offers an action, by its name in {@link TicketAction}. */
    public boolean offers(String action) {
        return ticket().status().isOpen()
                && ticket().allows(TicketAction.valueOf(action))
                && (own || action.equals("ACCEPT"));
    }
}
