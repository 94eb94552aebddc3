package org.bandeng.outage;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.stream.LongStream;
import org.bandeng.notification.broadcast.BroadcastHours;

/**
 * When residents are reminded of a planned outage: at its start, or the evening before if it begins at night. Pure.
 *
 * @param from the time of the reminder
 * @param until when a reminder that could not go out has lost its point
 */
record OutageReminder(Instant from, Instant until) {

    /** Whoever has heard of the outage this shortly before needs no reminder. */
    private static final Duration FRESH = Duration.ofHours(1);

    /** Leaves the time to fill a bucket before going to bed. */
    private static final Duration BEFORE_NIGHT = Duration.ofHours(1);

    private static final Duration MOST_DELAY = Duration.ofHours(1);

    /** Returns the reminder of an outage, if it may go out now. */
    static Optional<OutageReminder> dueAt(Instant now, Outage.Terms terms, BroadcastHours hours, ZoneId zone) {
        Instant start = terms.startsAt();
        return daytimeFrom(start, -1, hours, zone)
                .flatMap(before -> daytimeFrom(start, 1, hours, zone)
                        .map(after -> new OutageReminder(
                                before.equals(start) ? start : before.minus(BEFORE_NIGHT), after.plus(MOST_DELAY))))
                .filter(reminder -> !now.isBefore(reminder.from) && now.isBefore(reminder.until))
                .filter(reminder ->
                        now.isBefore(terms.endsAt()) && hours.allowsBroadcastAt(LocalTime.ofInstant(now, zone)));
    }

    Instant freshSince() {
        return from.minus(FRESH);
    }

    /** @param direction 1 for the next minute of daytime, -1 for the last */
    private static Optional<Instant> daytimeFrom(Instant time, int direction, BroadcastHours hours, ZoneId zone) {
        return LongStream.range(0, Duration.ofDays(1).toMinutes())
                .mapToObj(minutes -> time.plus(Duration.ofMinutes(minutes * direction)))
                .filter(each -> hours.allowsBroadcastAt(LocalTime.ofInstant(each, zone)))
                .findFirst();
    }
}
