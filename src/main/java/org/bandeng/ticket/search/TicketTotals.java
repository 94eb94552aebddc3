package org.bandeng.ticket.search;

import org.jspecify.annotations.Nullable;

/**
 * What statistics count in a set of {@link TicketTimes}.
 *
 * @param onTime the resolved tickets that never missed a deadline
 * @param late the tickets that missed one, resolved or not
 * @param rated the ratings, of which a ticket may have several
 * @param satisfied the ratings of at least {@link #LOWEST_GOOD_RATING}
 * @param secondsUntilAccepted the median; null if none was accepted
 * @param secondsUntilResolved the median; null if none is resolved
 */
public record TicketTotals(
        long opened,
        long open,
        long resolved,
        long onTime,
        long late,
        long rated,
        long satisfied,
        @Nullable Double secondsUntilAccepted,
        @Nullable Double secondsUntilResolved) {

    public static final int LOWEST_GOOD_RATING = 4;

    TicketTotals withRatings(long all, long good) {
        return new TicketTotals(
                opened, open, resolved, onTime, late, all, good, secondsUntilAccepted, secondsUntilResolved);
    }
}
