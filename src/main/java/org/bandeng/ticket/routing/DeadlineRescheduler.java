package org.bandeng.ticket.routing;

import io.r2dbc.spi.R2dbcException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.data.Sql;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Assignment;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketChangedException;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.routing.PublishedRouting.CalendarVersion;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Moves running deadlines after the calendar has changed. The database keeps the calendar that they were calculated with, so a
 * change is also noticed if it was made while the program was stopped. An interrupted run is continued, and moves nothing twice.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class DeadlineRescheduler {

    private static final int RETRIES_IF_CHANGED = 3;

    private final PublishedRouting rules;
    private final TicketRepository tickets;
    private final TicketService ticketService;
    private final OrganisationRepository organisations;
    private final ChangeFeed live;
    private final Sql sql;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /** An instance reacts only to changes of its own calendar. One that lags behind the others would move deadlines back. */
    private volatile @Nullable CalendarVersion handled;

    private record Unfinished(String previous, String content, long lastEvent) {}

    /** Moves the deadlines if the calendar has changed since the last call. */
    public Mono<Void> run() {
        return Mono.fromSupplier(rules::calendarVersion)
                .filter(version -> !version.equals(handled))
                .delayUntil(version -> finishChange().then(beginChange(version)).then(finishChange()))
                .doOnNext(version -> handled = version)
                .then();
    }

    private Mono<Void> beginChange(CalendarVersion version) {
        return sql.execute("""
                insert into deadline_calendar as c (content) values ($1)
                on conflict (only_row) do update set previous = c.content, content = $1,
                    last_event = (select coalesce(max(id), 0) from ticket_event where at <= $2 or cause = $3)
                where c.content <> $1 and c.previous is null""", version.text(), version.since(), ChangeReason.CALENDAR_CHANGED.code());
    }

    private Mono<Void> finishChange() {
        return sql.queryFirst(
                        Unfinished.class,
                        "select previous, content, last_event from deadline_calendar where previous is not null")
                .delayUntil(row -> moveAll(
                        new CalendarChange(parse(row.previous), parse(row.content), row.lastEvent, clock.getZone())))
                .flatMap(row ->
                        sql.execute("update deadline_calendar set previous = null where content = $1", row.content));
    }

    private static BusinessCalendar parse(String text) {
        BusinessCalendar calendar = BusinessCalendar.read(PublishedRouting.CALENDAR, text, new ArrayList<>());
        return calendar.hasHours() ? calendar : BusinessCalendar.alwaysOpen();
    }

    /** Leaves out tickets that are due on an agreed date. */
    private Mono<Void> moveAll(CalendarChange change) {
        return sql.query(TicketNumber.class, """
                        select number from ticket
                        where open and not urgent and priority <> 'today' and planned_for is distinct from resolve_by order by due_at""")
                .collectList()
                .filter(numbers -> !change.before().equals(change.after()))
                .flatMapIterable(numbers -> numbers)
                .concatMap(number -> move(number, change)
                        // A failure of the database ends the run, which is repeated. Any other would repeat for ever.
                        .onErrorResume(
                                problem -> !(problem instanceof DataAccessException
                                        || problem instanceof TransactionException
                                        || problem instanceof R2dbcException),
                                problem -> {
                                    log.warn("The deadline of ticket {} could not be moved and stays", number, problem);
                                    return Mono.empty();
                                }))
                .count()
                .filter(moved -> moved > 0)
                .doOnNext(moved -> log.info("The calendar has changed, so the deadlines of {} tickets moved", moved))
                .then();
    }

    private Mono<Ticket> move(TicketNumber number, CalendarChange change) {
        return tickets.byNumber(number)
                .flatMapMany(tickets::history)
                .collectList()
                .flatMap(history -> organisations.current().flatMap(all -> {
                    Ticket ticket = history.getLast().ticket();
                    return store(ticket, change.of(ticket.assignment(), all).apply(history, clock.instant()));
                }))
                .retryWhen(Retry.max(RETRIES_IF_CHANGED).filter(TicketChangedException.class::isInstance));
    }

    private Mono<Ticket> store(Ticket ticket, Assignment moved) {
        if (moved.equals(ticket.assignment())) {
            return Mono.empty();
        }
        TicketCommand note = TicketCommand.of(TicketAction.NOTE, Actor.SYSTEM, "")
                .because(ChangeReason.CALENDAR_CHANGED)
                .withAssignment(moved)
                .inPrivate();
        return ticketService
                .change(ticket.number(), ticket.version(), note)
                .delayUntil(changed -> forgiveMissed(changed, ticket.dueAt()))
                .as(transaction::transactional)
                .delayUntil(changed -> live.publish(changed.resident()));
    }

    /** A deadline that passed only by the outdated calendar was not missed. */
    private Mono<Void> forgiveMissed(Ticket ticket, @Nullable Instant formerDue) {
        return formerDue == null
                ? Mono.empty()
                : sql.execute(
                        "update ticket set late_since = null where id = $1 and late_since = $2",
                        ticket.id(),
                        formerDue);
    }
}
