package org.bandeng.visit;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import org.bandeng.community.StaffId;

/**
 * Somebody who is visited every week.
 *
 * @param stewardId goes there
 * @param coordinatorId telephones when nobody opens the door
 * @param time when the steward is asked to go
 */
public record Recipient(
        long id, Details details, StaffId stewardId, StaffId coordinatorId, DayOfWeek day, LocalTime time) {

    /**
     * What is stored encrypted.
     *
     * @param relative whom else to call, with the number
     * @param consent who agreed, when and how
     */
    public record Details(String name, String place, String phone, String relative, String note, String consent) {}
    /** The time of the first visit after now. */
    public Instant nextVisit(ZonedDateTime now) {
        ZonedDateTime next = now.with(TemporalAdjusters.nextOrSame(day)).with(time);
        return (next.isAfter(now) ? next : next.plusWeeks(1)).toInstant();
    }
}
