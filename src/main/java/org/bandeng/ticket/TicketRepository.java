package org.bandeng.ticket;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Read;
import org.bandeng.data.Sql;
import org.bandeng.data.StatusCount;
import org.bandeng.dialog.HomeRepair;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads tickets and their histories. Changes go through {@link TicketService}. */
@Repository
@RequiredArgsConstructor
public class TicketRepository {

    /** The columns of a {@link Ticket}. */
    public static final String COLUMNS = """
            id, number, resident_id, summary, words, gist, urgent, version, opened_at, updated_at, category, title, place_id, place_text, status, level,
            office, assignee_id, remind_at, due_at, resolve_by, outcome, waiting_for as waiting_what, waiting_since, priority, tags, merged_into,
            appointment_start, appointment_end, proposal_side, proposal_start, proposal_end, limit_at, plate, bay, charger,
            organisation_id, company_id, about_company
            """;

    /** The condition that staff have discarded a row of {@code ticket}. */
    public static final String DISCARDED = """
            (status = 'withdrawn' and exists (
                select 1 from ticket_event e where e.ticket_id = ticket.id and e.version = ticket.version and e.cause = 'discarded'))""";

    private static final String EVENTS = """
            select e.*, type as action, actor as actor_kind, private as is_private, at as updated_at, e.waiting_for as waiting_what,
                t.number, t.resident_id, t.summary, t.words, t.gist, t.urgent, t.opened_at, t.plate, t.bay, t.charger,
                t.company_id, t.about_company
            from ticket_event e join ticket t on t.id = e.ticket_id where e.ticket_id = $1
            """;

    /** Older reports do not count towards a recurrence. */
    private static final Duration RECURRENCE_WINDOW = Duration.ofDays(92);

    private static final Read<TicketNumber, StoredTicket> BY_NUMBER =
            new Read<>(TicketNumber.class, StoredTicket.class, StoredTicket.SELECT + "where number = given.value");

    private static final Set<TicketStatus> TAKEN = EnumSet.of(
            TicketStatus.ACCEPTED,
            TicketStatus.IN_PROGRESS,
            TicketStatus.WAITING,
            TicketStatus.RESOLVED,
            TicketStatus.CLOSED);

    private final Sql sql;

    /** Returns those of the tickets that staff had discarded at their given version. A discarded ticket has the status of a withdrawn one. */
    public Mono<Set<TicketId>> discardedAmong(List<Ticket> some) {
        List<Ticket> withdrawn = some.stream()
                .filter(ticket -> ticket.status() == TicketStatus.WITHDRAWN)
                .toList();
        if (withdrawn.isEmpty()) {
            return Mono.just(Set.of());
        }
        return sql.query(
                        TicketId.class,
                        """
                        select given.id from unnest($1::bigint[], $2::int[]) given (id, version)
                        where (select cause from ticket_event e where e.ticket_id = given.id and e.version <= given.version and e.type = 'withdraw'
                            order by e.version desc limit 1) = 'discarded'""",
                        withdrawn.stream().map(Ticket::id).toList(),
                        withdrawn.stream().map(Ticket::version).toList())
                .collect(Collectors.toSet());
    }

    public Mono<Ticket> byNumber(TicketNumber number) {
        return load(number).map(StoredTicket::ticket);
    }

    Mono<StoredTicket> load(TicketNumber number) {
        return loaded(ticket -> ticket.number().equals(number))
                .switchIfEmpty(sql.read(BY_NUMBER, number)
                        .next()
                        .flatMap(read -> LoadedTickets.current()
                                .map(all -> all.add(read))
                                .defaultIfEmpty(read)));
    }

    private static Mono<StoredTicket> loaded(Predicate<Ticket> wanted) {
        return LoadedTickets.current().flatMap(all -> Mono.justOrEmpty(all.find(wanted)));
    }

    public Mono<Ticket> find(TicketId id) {
        return loaded(ticket -> ticket.id().equals(id))
                .map(StoredTicket::ticket)
                .switchIfEmpty(sql.queryFirst(Ticket.class, "select " + COLUMNS + "from ticket where id = $1", id));
    }

    /**
     * How far a ticket has come. A merged ticket is as far as the one that goes on for it.
     *
     * @param outcome null until the ticket is resolved
     */
    public record Progress(
            TicketNumber number,
            Instant openedAt,
            TicketStatus status,
            @Nullable Resolution outcome) {}

    /** Returns the progress of tickets, by their number. */
    public Mono<Map<TicketNumber, Progress>> progressOf(List<TicketNumber> numbers) {
        return sql.query(Progress.class, """
                        select own.number, own.opened_at, t.status, t.outcome from ticket own join ticket t on t.id = coalesce(own.merged_into, own.id)
                        where own.number = any($1::bigint[])""", numbers).collectMap(Progress::number);
    }

    /** The tickets that the resident reported, latest first. */
    public Flux<Ticket> reportedBy(ResidentId resident, int limit) {
        return sql.query(
                Ticket.class,
                "select " + COLUMNS + "from ticket where resident_id = $1 order by id desc limit $2",
                resident,
                limit);
    }

    /** The tickets that the resident reported or follows, latest first. */
    public Flux<Ticket> reportedOrFollowedBy(ResidentId resident, int limit) {
        return LoadedTickets.current()
                .flatMap(all -> Mono.justOrEmpty(all.allOf(resident)))
                .switchIfEmpty(sql.query(Ticket.class, "select " + COLUMNS + """
                        from ticket where id = any(array(
                            select id from ticket where resident_id = $1
                            union select ticket_id from ticket_follower where resident_id = $1 order by 1 desc limit $2))
                        order by id desc""", resident, limit)
                        .collectList())
                .flatMapIterable(all -> all)
                .take(limit);
    }

    /** Returns the tickets that the resident reported or follows, and those with these ids or numbers. */
    public Flux<Ticket> concerning(ResidentId resident, List<TicketId> ids, List<TicketNumber> numbers) {
        return sql.query(Ticket.class, "select " + COLUMNS + """
                from ticket where id in (
                    select id from ticket where resident_id = $1 union select ticket_id from ticket_follower where resident_id = $1
                    union select unnest($2::bigint[]) union select id from ticket where number = any($3::bigint[]))""", resident, ids, numbers);
    }

    /** Returns whether the resident reported or follows a visible ticket. */
    public Mono<Boolean> hasVisibleTicket(ResidentId resident, TicketVisibility visibility) {
        return sql.queryFirst(
                Boolean.class,
                """
                select exists (select 1 from ticket where ($2 or place_id = any($3) or assignee_id = $4) and %s
                    and id in (select id from ticket where resident_id = $1 union all select ticket_id from ticket_follower where resident_id = $1))""".formatted(visibility.firmCondition("ticket")),
                resident,
                visibility.scope().isEverywhere(),
                visibility.scope().ids(),
                visibility.staff());
    }

    /** A note on a ticket that residents do not see. */
    public record PrivateNote(long id, StaffId staff, String note, TicketNumber number, Instant at) {}

    /** Returns the private notes on the resident's visible tickets, latest first. A quote or a payment is no secret from them. */
    public Flux<PrivateNote> privateNotes(ResidentId resident, TicketVisibility visibility, int limit) {
        return sql.query(
                PrivateNote.class,
                """
                select e.id, e.staff_id, e.note, t.number, e.at from ticket t join ticket_event e on e.ticket_id = t.id
                where t.resident_id = $1 and e.type = 'note' and e.private and e.staff_id is not null
                  and coalesce(e.cause, '') not in ('quoted', 'paid')
                  and ($2 or t.place_id = any($3) or t.assignee_id = $4) and %s
                        order by e.at desc limit $5""".formatted(visibility.firmCondition("t")),
                resident,
                visibility.scope().isEverywhere(),
                visibility.scope().ids(),
                visibility.staff(),
                limit);
    }

    /** Returns the tickets that are open or have changed since a time, among the given ones and those of the given residents. */
    public Flux<Ticket> activeSince(Instant since, List<Long> ids, List<ResidentId> residents) {
        return sql.query(Ticket.class, "select " + COLUMNS + """
                from ticket where (open or updated_at >= $1) and (id = any($2::bigint[]) or resident_id = any($3::bigint[]))""", since, ids, residents);
    }

    /** Returns the open tickets assigned to a staff member, earliest visit or deadline first. */
    public Flux<Ticket> assignedTo(StaffId staff) {
        return sql.query(
                Ticket.class,
                "select " + COLUMNS
                        + "from ticket where assignee_id = $1 and open order by least(appointment_start, due_at), id",
                staff);
    }

    /** Returns the open tickets that lie with an office: emergencies, then matters for today, then the rest, each by deadline. */
    Flux<TicketId> unassignedIds(boolean onlyEmergencies, boolean onlyForToday) {
        return sql.query(TicketId.class, """
                select id from ticket where assignee_id is null and open and (urgent or not $1 and (not $2 or priority = 'today'))
                order by urgent desc, priority = 'today' desc, due_at, id""", onlyEmergencies, onlyForToday);
    }

    /**
     * Returns those of the given tickets that still lie with an office, in the given order.
     *
     * @param onlyForToday whether to leave out those that can wait for the next working day
     */
    Flux<Ticket> unassigned(List<TicketId> ids, boolean onlyForToday) {
        return sql.query(Ticket.class, "select " + COLUMNS + """
                from ticket where id = any($1::bigint[]) and assignee_id is null and open and (not $2 or urgent or priority = 'today')
                order by array_position($1::bigint[], id)""", ids, onlyForToday);
    }

    /** Returns up to nine of a staff member's own tickets that they acted on since the given time, that of their latest step first. */
    public Flux<Ticket> workedOn(StaffId staff, Instant since) {
        return sql.query(Ticket.class, "select " + COLUMNS + """
                        from ticket where assignee_id = $1 and status in ('accepted', 'in_progress', 'waiting', 'resolved')
                          and id in (select ticket_id from ticket_event where staff_id = $1 and at >= $2)
                        order by (select max(e.id) from ticket_event e where e.ticket_id = ticket.id and e.staff_id = $1) desc
                        limit 9""", staff, since);
    }

    /**
     * What residents are told of a ticket besides its present state.
     *
     * @param late whether it is open and has missed a deadline, even if an escalation has given it a new one
     * @param assignee the person who has accepted it, or null
     */
    public record Standing(boolean late, @Nullable StaffId assignee) {}

    public Mono<Standing> standing(TicketNumber number, Instant now) {
        return load(number)
                .map(stored -> new Standing(
                        stored.ticket().status().isOpen() && stored.firstMissed(now) != null,
                        TAKEN.contains(stored.ticket().status())
                                ? stored.ticket().assignee()
                                : null));
    }

    /** Returns whether the latest words of a resident on the ticket came from a follower. */
    public Mono<Boolean> followerWroteLast(Ticket ticket) {
        return sql.queryFirst(Boolean.class, """
                select actor = 'neighbour' from ticket_event where ticket_id = $1 and actor in ('resident', 'neighbour')
                order by version desc limit 1""", ticket.id()).defaultIfEmpty(false);
    }

    /** Returns the note of the latest event with this action, or empty if there is none. */
    Mono<String> lastNote(Ticket ticket, TicketAction action) {
        return sql.queryFirst(
                String.class,
                "select note from ticket_event where ticket_id = $1 and type = $2 order by version desc limit 1",
                ticket.id(),
                action.code());
    }

    /** Returns a staff member's open tickets, and those that they have resolved or lost since a time, after accepting them. */
    public Flux<Ticket> heldSince(StaffId staff, Instant since) {
        return sql.query(Ticket.class, "select " + COLUMNS + """
                from ticket t where assignee_id = $1 and (open or status in ('resolved', 'closed') and resolved_at >= $2)
                    or open and updated_at >= $2 and exists (
                        select 1 from ticket_event had join ticket_event lost on lost.ticket_id = had.ticket_id and lost.version = had.version + 1
                        where had.ticket_id = t.id and had.assignee_id = $1 and lost.at >= $2
                            and (had.status <> 'dispatched' or lost.staff_id = $1))""", staff, since);
    }

    /** Returns whether the ticket was ever assigned to the staff member. */
    public Mono<Boolean> wasAssignedTo(Ticket ticket, StaffId staff) {
        return sql.queryFirst(
                Boolean.class,
                "select exists (select 1 from ticket_event where ticket_id = $1 and assignee_id = $2)",
                ticket.id(),
                staff);
    }

    /** Returns the tickets that were merged into this one directly, oldest first. The status lets the query use an index. */
    Flux<Ticket> duplicatesOf(Ticket ticket) {
        return sql.query(
                Ticket.class,
                "select " + COLUMNS + "from ticket where status = 'merged' and merged_into = $1 order by id",
                ticket.id());
    }

    /** Returns the ticket, then all that were merged into it or into those. */
    public Flux<Ticket> withDuplicates(Ticket ticket) {
        return Mono.just(ticket).expand(this::duplicatesOf);
    }

    /** Returns all current and former assignees. */
    public Mono<Set<StaffId>> allAssigneesOf(Ticket ticket) {
        return sql.query(
                        StaffId.class,
                        "select distinct assignee_id from ticket_event where ticket_id = $1 and assignee_id is not null",
                        ticket.id())
                .collect(Collectors.toSet());
    }

    /**
     * Returns an issue's tickets opened after {@code since}, oldest first, without withdrawn ones. Keeps the latest if there
     * are more than {@code limit}.
     */
    public Flux<Ticket> ofIssue(long issue, Instant since, int limit) {
        return sql.query(Ticket.class, "select * from (select " + COLUMNS + """
                        from ticket where issue_id = $1 and opened_at > $2 and status <> 'withdrawn' order by id desc limit $3) latest
                        order by id""", issue, since, limit);
    }

    /** The neighbours who follow a ticket. */
    public Flux<ResidentId> followersOf(TicketId ticket) {
        return loaded(each -> each.id().equals(ticket))
                .map(StoredTicket::followers)
                .switchIfEmpty(sql.query(
                                Long.class,
                                "select resident_id from ticket_follower where ticket_id = $1 order by joined_at",
                                ticket)
                        .collectList())
                .flatMapIterable(ids -> ids)
                .map(ResidentId::new);
    }

    /** Whether a resident reported or follows a ticket. */
    public Mono<Boolean> isReporterOrFollower(Ticket ticket, ResidentId resident) {
        return ticket.resident().equals(resident)
                ? Mono.just(true)
                : followersOf(ticket.id()).any(resident::equals);
    }

    /** The whole history, oldest first. */
    public Flux<TicketEvent> history(Ticket ticket) {
        return sql.query(TicketEvent.class, EVENTS + "order by e.version", ticket.id());
    }

    /** Returns a ticket as it was before it ended. A private acceptance only prepared that ending. */
    public Mono<Ticket> lastOpenState(Ticket ended) {
        return history(ended)
                .filter(event -> event.version() < ended.version()
                        && event.ticket().status().isOpen())
                .filter(event -> event.action() != TicketAction.ACCEPT || !event.isPrivate())
                .map(TicketEvent::ticket)
                .takeLast(1)
                .next();
    }

    /** Returns the event before the ticket's last one; empty if there is none. */
    public Mono<TicketEvent> eventBefore(Ticket ticket) {
        return LoadedTickets.current()
                .flatMap(all -> Mono.justOrEmpty(all.eventBefore(ticket)))
                .switchIfEmpty(sql.queryFirst(
                        TicketEvent.class, EVENTS + "and e.version = $2", ticket.id(), ticket.version() - 1));
    }

    /** Returns the tickets whose reminder or deadline is due, longest overdue first. */
    Flux<TicketNumber> findDue(Instant now, Set<TicketNumber> except, int limit) {
        return sql.query(
                TicketNumber.class,
                """
                        select number from ticket where least(remind_at, due_at) <= $1
                          and (remind_at is not null or due_at is not null) and number <> all($2)
                        order by least(remind_at, due_at) limit $3""",
                now,
                except.stream().map(TicketNumber::value).toArray(Long[]::new),
                limit);
    }

    /** Returns linked tickets, merged duplicates and the merge target, oldest first. */
    public Flux<Ticket> relatedTo(Ticket ticket) {
        return sql.query(Ticket.class, "select " + COLUMNS + """
                        from ticket where id in (
                            select other_id from ticket_link where ticket_id = $1
                            union select ticket_id from ticket_link where other_id = $1
                            union select id from ticket where merged_into = $1
                            union select merged_into from ticket where id = $1)
                        order by id limit 20""", ticket.id());
    }

    /**
     * Counts the tickets of the same category and exact place in the three months up to and including this one. Returns 1 if
     * the place is unknown. For a repair in a flat, the room must be the same too.
     */
    public Mono<Long> recurrence(Ticket ticket) {
        return ticket.place() == null
                ? Mono.just(1L)
                : sql.queryFirst(
                                Long.class,
                                """
                                select count(*) from ticket where place_id = $1 and category = $2 and id <= $3
                                  and opened_at > $4 and status not in ('withdrawn', 'merged')
                                    and about_company = $5 and (not $6 or place_text = $7)""",
                                ticket.place(),
                                ticket.category(),
                                ticket.id(),
                                ticket.openedAt().minus(RECURRENCE_WINDOW),
                                ticket.aboutCompany(),
                                HomeRepair.is(ticket.category()),
                                ticket.placeText())
                        .map(count -> Math.max(1, count));
    }

    /** The reporter of a ticket and the neighbours who follow it. */
    public Flux<ResidentId> reportersOf(Ticket ticket) {
        return followersOf(ticket.id()).startWith(ticket.resident()).distinct();
    }

    /** Counts all tickets by status. */
    public Flux<StatusCount> countByStatus() {
        return sql.query(StatusCount.class, "select status, count(*) from ticket group by status");
    }

    /** Counts the tickets whose deadline has passed, in one row with the status {@code open}. */
    public Flux<StatusCount> countOverdue(Instant now) {
        return sql.query(
                StatusCount.class, "select 'open' as status, count(*) from ticket where open and due_at < $1", now);
    }
}
