package org.bandeng.ui;

import org.bandeng.ticket.Ticket;
import reactor.core.publisher.Mono;

/** Adds a feature's section to the page of a ticket. */
public interface TicketPanel {

    /** @param template has the fragment {@code ticket-panel(data)} */
    record Section(String template, Object data) {}
    /** Empty if the feature has nothing to show. */
    Mono<Section> of(Ticket ticket);
}
