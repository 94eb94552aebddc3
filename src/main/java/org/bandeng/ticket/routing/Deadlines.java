package org.bandeng.ticket.routing;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.OpeningHours;
import org.bandeng.community.Organisations;
import org.bandeng.community.WorkingTime;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.routing.Routing.Limits;

/**
 * Calculates deadlines in the working time of the organisation that holds a ticket, or in elapsed time for emergencies and matters for today.
 *
 * @param zone the office's time zone
 * @param staffed the hours in which a limit in elapsed time may end
 */
public record Deadlines(
        Routing routing, BusinessCalendar calendar, ZoneId zone, OpeningHours staffed, Organisations organisations) {

    /** How long the work may take after a visit has ended, or has fallen away. */
    public static final Duration TIME_FOR_WORK = Duration.ofHours(4);

    private static final int ALL = 100;

    /** Creates deadlines whose elapsed time may end at any hour, as an emergency's does. */
    public Deadlines(Routing routing, BusinessCalendar calendar, ZoneId zone) {
        this(routing, calendar, zone, BusinessCalendar.alwaysOpen(), Organisations.NONE);
    }

    /** Returns deadlines that know the hours of these organisations. Any other works by the office's calendar. */
    public Deadlines among(Organisations known) {
        return new Deadlines(routing, calendar, zone, staffed, known);
    }

    Deadlines within(OpeningHours hours) {
        return new Deadlines(routing, calendar, zone, hours, organisations);
    }

    /** Starts the acceptance and resolution deadlines of a new assignment. */
    Assignment assigned(Assignment who, Limits limits, boolean elapsed, Instant now) {
        Instant accept = deadline(who, limits.accept(), elapsed, now);
        return who.withDeadlines(
                reminderTime(who, now, accept, elapsed), accept, deadline(who, limits.resolve(), elapsed, now));
    }

    /**
     * Starts a new acceptance deadline for another assignee at the same level. Keeps the resolution deadline unless it has
     * passed.
     */
    Assignment reassigned(Assignment who, Limits limits, boolean elapsed, Instant now) {
        Assignment asked = assigned(who, limits, elapsed, now);
        Instant whole = who.limitAt();
        Instant accept = asked.dueAt();
        if (whole == null || accept == null || !whole.isAfter(now)) {
            return asked;
        }
        return accept.isBefore(whole)
                ? asked.withDeadlines(asked.remindAt(), accept, whole)
                : asked.withDeadlines(reminderTime(who, now, whole, elapsed), whole, whole);
    }

    /** Switches to the resolution deadline after acceptance. */
    public Assignment accepted(Assignment assignment, boolean elapsed, Instant now) {
        Instant resolve = assignment.limitAt();
        return resolve == null
                ? assignment
                : assignment.withDeadlines(reminderTime(assignment, now, resolve, elapsed), resolve, resolve);
    }

    /** Sets the deadlines of a ticket that is put on hold. */
    public Assignment onHold(Assignment assignment, OnHold.Reason what, Instant until, Instant now) {
        Instant resolve = assignment.resolveBy();
        Instant told = instant(local(until));
        Instant due = what.stopsTheClock() || resolve == null || told.isBefore(resolve) ? told : resolve;
        return assignment.withDeadlines(reminderTime(assignment, now, due, true), due, assignment.limitAt());
    }

    /** Sets the deadlines after a hold. If the hold paused the clock, the resolution deadline is extended accordingly. */
    public Assignment resumed(Assignment assignment, OnHold onHold, boolean elapsed, Instant now) {
        Instant resolve = assignment.limitAt();
        if (resolve == null || !onHold.what().stopsTheClock()) {
            return accepted(assignment, elapsed, now);
        }
        Duration left = !resolve.isAfter(onHold.since())
                ? TIME_FOR_WORK
                : time(assignment, elapsed).between(local(onHold.since()), local(resolve));
        Instant later = deadline(assignment, left, elapsed, now);
        return assignment.withDeadlines(reminderTime(assignment, now, later, elapsed), later, later);
    }

    /** Returns the limit of a ticket whose visit has fallen away. One that has passed meanwhile must not escalate it at once. */
    public Instant limitWithoutVisit(Assignment assignment, Instant limit, boolean elapsed, Instant now) {
        return limit.isAfter(now) ? limit : deadline(assignment, TIME_FOR_WORK, elapsed, now);
    }

    /** Schedules the survey reminder and the end of the feedback period. */
    public Assignment resolved(Assignment assignment, Instant now) {
        Routing.FeedbackSettings after = routing.after();
        return assignment.withDeadlines(now.plus(after.remind()), now.plus(after.unconfirmed()), null);
    }

    /** Clears the deadlines. Optionally schedules a later check that the problem is still fixed. */
    public Assignment closed(Assignment assignment, boolean checkAgain, Instant now) {
        Duration check = routing.after().check();
        return assignment.withDeadlines(checkAgain && !check.isZero() ? now.plus(check) : null, null, null);
    }

    /** Restarts the deadlines of an overdue ticket at the highest level. */
    Assignment restarted(Assignment assignment, TicketStatus status, Limits limits, boolean elapsed, Instant now) {
        Instant resolve = deadline(assignment, limits.resolve(), elapsed, now);
        Instant due = status == TicketStatus.OPENED || status == TicketStatus.DISPATCHED
                ? deadline(assignment, limits.accept(), elapsed, now)
                : resolve;
        return assignment.withDeadlines(reminderTime(assignment, now, due, elapsed), due, resolve);
    }

    private Instant deadline(Assignment holder, Duration limit, boolean elapsed, Instant now) {
        return instant(time(holder, elapsed).deadline(local(now), elapsed ? staffedPart(limit, local(now)) : limit));
    }

    /** A limit that would end at night ends with the last shift instead. If that leaves too little time, it goes on in the next one. */
    private Duration staffedPart(Duration limit, LocalDateTime from) {
        Duration least = Collections.min(List.of(limit, TIME_FOR_WORK));
        return Collections.max(List.of(least, new WorkingTime(staffed).between(from, from.plus(limit))));
    }

    /** Returns the reminder time, when the configured percentage of the time until the deadline has passed. */
    private Instant reminderTime(Assignment holder, Instant now, Instant due, boolean elapsed) {
        WorkingTime time = time(holder, elapsed);
        Duration whole = time.between(local(now), local(due));
        return instant(time.deadline(
                local(now), whole.multipliedBy(routing.remindPercent()).dividedBy(ALL)));
    }

    /** Returns the working time to count in. Uses elapsed time if asked to, and for offices without opening hours. */
    private WorkingTime time(Assignment holder, boolean elapsed) {
        BusinessCalendar hours = calendarOf(holder);
        return new WorkingTime(elapsed || !hours.hasHours() ? staffed : hours);
    }

    BusinessCalendar calendarOf(Assignment holder) {
        return organisations.calendarOf(holder.organisation(), calendar);
    }

    private LocalDateTime local(Instant instant) {
        return instant.atZone(zone).toLocalDateTime();
    }

    /** Rounds up to a whole minute, in the assignee's favour, because deadlines are shown in minutes. */
    private Instant instant(LocalDateTime local) {
        LocalDateTime minute = local.truncatedTo(ChronoUnit.MINUTES);
        return (minute.equals(local) ? local : minute.plusMinutes(1))
                .atZone(zone)
                .toInstant();
    }
}
