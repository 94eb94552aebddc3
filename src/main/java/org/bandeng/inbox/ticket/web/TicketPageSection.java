package org.bandeng.inbox.ticket.web;

import org.bandeng.account.StaffUser;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.ui.Model;

/** Supplies one part of the model of a ticket's page. */
interface TicketPageSection {

    /** Adds attributes, masked for the user. They may be publishers, which the view resolves. */
    void populate(StaffUser user, TicketVisibility visibility, Ticket ticket, Model model);
}
