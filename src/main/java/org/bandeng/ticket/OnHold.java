package org.bandeng.ticket;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import org.bandeng.data.Coded;

/**
 * The reason why a ticket is on hold.
 *
 * @param since the start of the hold
 */
public record OnHold(Reason what, Instant since) {

    private static final LocalTime END_OF_DAY = LocalTime.of(18, 0);

    /** Returns the end of work (18:00) on the given day. */
    public static Instant evening(LocalDate day, ZoneId zone) {
        return day.atTime(END_OF_DAY).atZone(zone).toInstant();
    }

    /**
     * Returns the end of work {@code days} days from today. The number of days is capped at {@code longest} and is at least
     * one.
     */
    public static Instant untilEvening(int days, Duration longest, Clock clock) {
        long whole = Math.max(1, Math.min(days, longest.toDays()));
        return evening(LocalDate.now(clock).plusDays(whole), clock.getZone());
    }

    /** The reasons for a hold. Some pause the SLA clock. */
    public enum Reason implements Coded {
        /** 等居民: waits for the resident to answer or give access. Pauses the SLA clock. */
        RESIDENT(true),
        /** 等配件: waits for ordered parts. Pauses the SLA clock. */
        PARTS(true),
        /** 等别的单位: waits for another office. The SLA clock keeps running, because residents do not care which office is slow. */
        OFFICE(false),
        /** 等厂家: waits for a manufacturer or another outside firm, and the job stays with its assignee. Pauses the SLA clock. */
        CONTRACTOR(true);

        private final boolean still;

        Reason(boolean still) {
            this.still = still;
        }

        /** Returns whether the time on hold is excluded from the deadline. */
        public boolean stopsTheClock() {
            return still;
        }
    }
}
