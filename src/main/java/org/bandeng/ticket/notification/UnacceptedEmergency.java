package org.bandeng.ticket.notification;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bandeng.notification.TicketDeliveries.Entry;
import org.bandeng.notification.TicketDeliveries.Progress;
import org.bandeng.ticket.TicketNumber;

/**
 * An urgent ticket that nobody has accepted, with its latest assignment. Pure.
 *
 * @param eventId the event that assigned it
 * @param byStaff whether a colleague assigned it
 */
record UnacceptedEmergency(
        long ticketId, TicketNumber number, int version, long eventId, Instant assignedAt, boolean byStaff) {

    /** Leaves time for a few retries. With the interval of the job, the next person is asked within a minute. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /**
     * Returns whether the latest assignment has reached nobody and is not worth waiting for.
     *
     * @param alerts all alerts to staff about this ticket
     */
    boolean isUnreached(List<Entry> alerts, Instant now) {
        List<Progress> latest = alerts.stream()
                .filter(alert -> alert.eventId() != null && alert.eventId() >= eventId)
                .map(Entry::progress)
                .toList();
        if (latest.isEmpty()) {
            // A dispatcher who chooses somebody without WeChat tells them in another way.
            return !byStaff;
        }
        return !latest.contains(Progress.SENT)
                && (latest.stream().allMatch(Progress.UNDELIVERABLE::equals)
                        || !now.isBefore(assignedAt.plus(PATIENCE)));
    }
}
