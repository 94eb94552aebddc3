package org.bandeng.ticket.search;

import java.time.Duration;
import java.time.Instant;
import org.bandeng.community.PlaceId;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;

/**
 * What a report needs of one ticket.
 *
 * @param category the script's name
 * @param title the category's display name
 * @param acceptedAt the first acceptance, or null
 * @param resolvedAt the latest resolution; null if the ticket is open, also after a reopening
 * @param open whether the ticket is still open
 * @param mark the lowest of each resident's latest rating, or null
 */
public record TicketTimes(
        TicketNumber number,
        String category,
        String title,
        @Nullable PlaceId place,
        Instant openedAt,
        @Nullable Instant acceptedAt,
        @Nullable Instant resolvedAt,
        boolean open,
        @Nullable Integer mark) {

    /** A year's report holds all its tickets at once, and they share a few categories. */
    public TicketTimes {
        category = category.intern();
        title = title.intern();
    }

    /** Returns the elapsed time until resolution, or null if not resolved yet. */
    public @Nullable Duration untilResolved() {
        return resolvedAt == null ? null : Duration.between(openedAt, resolvedAt);
    }
}
