package org.bandeng.ticket;

import reactor.core.publisher.Mono;

/** Adds a feature's section to the page of a ticket. */
public interface TicketPanel {

    /**
     * A section's template and data.
     *
     * @param template the template that defines the fragment {@code ticket-panel(data)}
     * @param warning whether it stands at the top, above the actions
     */
    record Section(String template, Object data, boolean warning) {

        public Section(String template, Object data) {
            this(template, data, false);
        }
    }
    /** Returns the section for a ticket, or empty if the feature has nothing to show. */
    Mono<Section> of(Ticket ticket);
}
