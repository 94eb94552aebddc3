package org.bandeng.ticket.routing;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.Organisations;
import org.bandeng.community.WorkingTime;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.jspecify.annotations.Nullable;

/**
 * Moves deadlines from one calendar to another, so that each keeps its amount of working time. Pure.
 *
 * @param lastEvent the id of the last ticket event whose deadlines were calculated with the old calendar
 */
record CalendarChange(BusinessCalendar before, BusinessCalendar after, long lastEvent, ZoneId zone) {

    /** Returns the change for a ticket's holder. One with its own week follows only the holidays. */
    CalendarChange of(Assignment holder, Organisations organisations) {
        return new CalendarChange(
                organisations.calendarOf(holder.organisation(), before),
                organisations.calendarOf(holder.organisation(), after),
                lastEvent,
                zone);
    }

    /**
     * Returns the ticket's assignment with moved deadlines. Deadlines that do not count working time stay.
     *
     * @param history the ticket's events, oldest first
     */
    Assignment apply(List<TicketEvent> history, Instant now) {
        Ticket ticket = history.get(history.size() - 1).ticket();
        Assignment old = ticket.assignment();
        Instant due = old.dueAt();
        Instant resolveBy = old.limitAt();
        if (before.equals(after)
                || ticket.countsElapsedTime()
                || !ticket.status().isOpen()
                || due == null
                || resolveBy == null) {
            return old;
        }
        OnHold hold = ticket.waiting();
        Instant counted = hold != null && hold.what().stopsTheClock() ? hold.since() : now;
        Instant resolve = move(resolveBy, origin(history, Assignment::limitAt), counted);
        if (old.isExtended() && !ticket.allows(TicketAction.ACCEPT)) {
            // The timers follow the visit, so only the limit behind it moves.
            return resolve.equals(resolveBy) ? old : old.withDeadlines(old.remindAt(), due, resolve);
        }
        if (hold != null) {
            // The end of a hold is a date that the resident was told.
            return old.withDeadlines(
                    old.remindAt(), hold.what().stopsTheClock() ? due : earlier(due, resolve), resolve);
        }
        Instant next =
                due.equals(resolveBy) ? resolve : earlier(move(due, origin(history, Assignment::dueAt), now), resolve);
        Instant remind = old.remindAt();
        return old.withDeadlines(
                remind == null ? null : earlier(move(remind, origin(history, Assignment::remindAt), now), next),
                next,
                resolve);
    }

    /** Returns the event that gave a deadline its present value. */
    private static TicketEvent origin(List<TicketEvent> history, Function<Assignment, @Nullable Instant> deadline) {
        int first = history.size() - 1;
        Instant value = deadline.apply(history.get(first).ticket().assignment());
        while (first > 0
                && value != null
                && value.equals(deadline.apply(history.get(first - 1).ticket().assignment()))) {
            first--;
        }
        return history.get(first);
    }

    /** A past day that turns out to be a holiday is given back. One that turns out to be a workday is not taken away. */
    private Instant move(Instant deadline, TicketEvent origin, Instant now) {
        if (origin.id() > lastEvent) {
            return deadline;
        }
        Instant fromOrigin = recount(origin.at(), deadline);
        Instant fromNow = recount(now, deadline);
        return fromOrigin.isAfter(fromNow) ? fromOrigin : fromNow;
    }

    private Instant recount(Instant from, Instant deadline) {
        if (!from.isBefore(deadline)) {
            return deadline;
        }
        LocalDateTime start = LocalDateTime.ofInstant(from, zone);
        LocalDateTime end = LocalDateTime.ofInstant(deadline, zone);
        return new WorkingTime(after)
                .deadline(start, new WorkingTime(before).between(start, end))
                .atZone(zone)
                .toInstant();
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
