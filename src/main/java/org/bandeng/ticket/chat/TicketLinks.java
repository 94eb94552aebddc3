package org.bandeng.ticket.chat;

import java.util.Optional;
import org.bandeng.ticket.Ticket;

/** Provides links to residents' ticket pages. Implemented by the module that serves the pages. */
public interface TicketLinks {

    /** Returns a private link for the reporter, or empty if the application's public URL is unknown. */
    Optional<String> pageOf(Ticket ticket);
}
