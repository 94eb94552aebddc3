package org.bandeng.ticket.issue;

import java.time.Instant;
import java.util.List;
import org.bandeng.ticket.Ticket;

/**
 * A problem that several people reported.
 *
 * @param tickets the reports, oldest first; only the latest if there are very many
 * @param count the total number of reports
 * @param people the number of reporters and followers
 * @param open the number of open tickets
 * @param heat the current level of concern: each report or follower counts 1 at first, 1/2 after one week and 1/4 after two
 */
public record Issue(
        long id, List<Ticket> tickets, long count, long people, long open, Instant from, Instant to, double heat) {

    public Issue {
        tickets = List.copyOf(tickets);
    }

    /** The latest report. */
    public Ticket latest() {
        return tickets.get(tickets.size() - 1);
    }
}
