package org.bandeng.ticket;

import reactor.core.publisher.Mono;

/** Adds a feature's section to the page of a ticket. */
public interface TicketPanel {

    /**
     * A section's template and data.
     *
     * @param template the template that defines the fragment {@code ticket-panel(data)}
     */
    record Section(String template, Object data) {}
    /** Returns the section for a ticket, or empty if the feature has nothing to show. */
    Mono<Section> of(Ticket ticket);
}
