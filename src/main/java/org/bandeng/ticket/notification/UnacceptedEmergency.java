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
 * @param raisedBy the event from which alerts count: the start of the alarm, or its last assignee's refusal
 */
record UnacceptedEmergency(
        long ticketId,
        TicketNumber number,
        int version,
        long eventId,
        Instant assignedAt,
        boolean byStaff,
        long raisedBy,
        Instant raisedAt) {

    /** Leaves time for a few retries. With the interval of the job, the next person is asked within a minute. */
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /**
     * Returns whether the latest assignment has reached nobody and is not worth waiting for.
     *
     * @param alerts all alerts to staff about this ticket
     */
    boolean isUnreached(List<Entry> alerts, Instant now) {
        // A dispatcher who is only asked to keep an eye on it does not replace the assignee.
        List<Progress> latest = since(
                eventId,
                alerts.stream()
                        .filter(alert -> !alert.notice().equals(AssigneePushes.ALERTED))
                        .toList());
        if (latest.isEmpty()) {
            // A dispatcher who chooses somebody without WeChat tells them in another way.
            return !byStaff;
        }
        return !latest.contains(Progress.SENT)
                && (latest.stream().allMatch(Progress.UNDELIVERABLE::equals)
                        || !now.isBefore(assignedAt.plus(PATIENCE)));
    }

    /**
     * Returns whether the reporter must read that nobody was reached. If there never was anybody to alert, the first reply has said so.
     *
     * @param passedOn whether somebody else has just been asked
     */
    boolean needsWarning(List<Entry> alerts, boolean passedOn, Instant now) {
        List<Progress> all = since(raisedBy, alerts);
        boolean hopeless = !passedOn && all.stream().allMatch(Progress.UNDELIVERABLE::equals);
        return !alerts.isEmpty()
                && !all.contains(Progress.SENT)
                && (hopeless || !now.isBefore(raisedAt.plus(PATIENCE)));
    }

    private static List<Progress> since(long event, List<Entry> alerts) {
        return alerts.stream()
                .filter(alert -> alert.eventId() != null && alert.eventId() >= event)
                .map(Entry::progress)
                .toList();
    }
}
