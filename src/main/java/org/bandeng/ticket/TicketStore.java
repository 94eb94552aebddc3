package org.bandeng.ticket;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Read;
import org.bandeng.data.Sql;
import org.bandeng.data.Write;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Writes tickets, for {@link TicketService}, inside its transactions. */
@Repository
@RequiredArgsConstructor
class TicketStore {

    /** Each event stores these columns of its ticket. */
    private static final String STATE =
            "category, title, place_id, place_text, status, level, office, assignee_id, remind_at, due_at, resolve_by, outcome, waiting_for, waiting_since, priority, tags, merged_into,"
                    + " appointment_start, appointment_end, proposal_side, proposal_start, proposal_end, limit_at, organisation_id";

    /** The values of {@link #STATE} in a given {@link Ticket}. */
    private static final String GIVEN_STATE = """
            ticket_category, ticket_title, ticket_place, ticket_place_text, ticket_status, assignment_level, assignment_office,
            assignment_assignee, assignment_remind_at, assignment_due_at, assignment_resolve_by, ticket_outcome, waiting_what,
            given.waiting_since, labels_priority, labels_tags, ticket_merged_into, given.appointment_start, given.appointment_end,
            given.proposal_side, given.proposal_start, given.proposal_end, nullif(assignment_limit_at, assignment_resolve_by), assignment_organisation""";

    private static final Read<Reservation, Serials> RESERVE = new Read<>(
            Reservation.class,
            Serials.class,
            "select nextval('ticket_id_seq') as id, nextval('ticket_serial') as serial, given.token");

    private static final Write<Version> INSERT = Write.change(Version.class, """
            insert into ticket (id, number, resident_id, summary, words, urgent, plate, bay, charger, version, opened_at, updated_at,
                company_id, about_company, %s)
            overriding system value
            select ticket_id, ticket_number, ticket_resident, ticket_summary, ticket_words, ticket_urgent, parking_plate, parking_bay,
                   parking_charger, ticket_version, ticket_opened_at, ticket_updated_at,
                ticket_company, ticket_about_company, %s from given""".formatted(STATE, GIVEN_STATE));

    private static final Write<Version> UPDATE = Write.change(Version.class, """
            update ticket set (%s) = (%s), late_since = first_missed(ticket, ticket_updated_at),
                accepted_at = coalesce(accepted_at, case when action = 'accept' then ticket_updated_at end),
                resolved_at = case when action = 'resolve' then ticket_updated_at else resolved_at end,
                plate = parking_plate, bay = parking_bay, charger = parking_charger,
                summary = ticket_summary, gist = ticket_gist, urgent = ticket_urgent,
                company_id = ticket_company, about_company = ticket_about_company, version = ticket_version, updated_at = ticket_updated_at
            from given where id = ticket_id""".formatted(STATE, GIVEN_STATE));

    private static final Write<Event> APPEND = Write.change(Event.class, """
            insert into ticket_event (ticket_id, version, type, actor, staff_id, cause, note, private, at, %s)
            select ticket_id, ticket_version, type, actor_kind, actor_staff, cause, note, is_private, ticket_updated_at, %s
            from given""".formatted(STATE, GIVEN_STATE));

    /** Of the units that change one ticket in one commit, only the first has read what it changes. */
    private static final Write<Seen> UNCHANGED = Write.check(Seen.class, """
            select unit from (select *, min(unit) over (partition by ticket) as first from given) seen
            where unit <> first or not exists (
                select 1 from resident r join ticket t on t.resident_id = r.id
                where t.id = seen.ticket and t.xmin::text = seen.row_version for no key update skip locked)""");

    private static final Write<Follower> FOLLOW = Write.change(
            Follower.class,
            "insert into ticket_follower (ticket_id, resident_id, joined_at, words) select ticket, resident, at, words from given");

    private static final String REMEMBER_GONE =
            "insert into ticket_former_follower select ticket_id, resident_id from gone on conflict do nothing";

    private final Sql sql;
    private final OrganisationRepository organisations;
    private final AtomicLong reservations = new AtomicLong();

    /** The token keeps concurrent reservations from sharing one result. */
    private record Reservation(long token) {}

    private record Serials(TicketId id, long serial) {}

    private record Version(Ticket ticket, TicketAction action) {}

    private record Event(
            Ticket ticket,
            String type,
            Actor actor,
            @Nullable String cause,
            String note,
            boolean isPrivate) {}

    private record Seen(TicketId ticket, String rowVersion) {}

    /** @param words what they reported when they joined; empty if a merge has brought them */
    record Follower(TicketId ticket, ResidentId resident, Instant at, String words) {}

    /** Makes the caller's unit of work fail if the ticket changes, or its reporter is locked, before the unit is stored. */
    Mono<Void> requireUnchanged(StoredTicket read) {
        return read.rowVersion().isEmpty()
                ? Mono.empty()
                : sql.write(UNCHANGED, new Seen(read.ticket().id(), read.rowVersion()));
    }

    /** Returns everybody assigned to the ticket since it reached its current level or was reopened. */
    Mono<Set<StaffId>> assigneesAtCurrentLevel(Ticket ticket) {
        return sql.query(StaffId.class, """
                        select distinct assignee_id from ticket_event e
                        where ticket_id = $1 and assignee_id is not null and version > coalesce((
                            select max(version) from ticket_event before
                            where before.ticket_id = $1 and (before.level <> $2 or before.status in ('resolved', 'closed'))), 0)""", ticket.id(), ticket.level().code()).collect(Collectors.toSet());
    }

    /** Returns the assignees who declined the ticket, including refusals recorded by somebody else. */
    Mono<Set<StaffId>> declinedBy(Ticket ticket) {
        return sql.query(StaffId.class, """
                        select distinct had.assignee_id from ticket_event e
                            join ticket_event had on had.ticket_id = e.ticket_id and had.version = e.version - 1
                        where e.ticket_id = $1 and e.cause = 'declined' and had.assignee_id is not null""", ticket.id()).collect(Collectors.toSet());
    }

    /**
     * Stores a new ticket without its events.
     *
     * @param dispatched whether it is stored as its second version at once, which saves writing the row and its indexes twice
     */
    Mono<Ticket> insert(NewTicket ticket, Assignment assignment, boolean dispatched, Instant now) {
        return insert(
                ticket, ticket.today() ? Labels.Priority.TODAY : Labels.Priority.NORMAL, assignment, dispatched, now);
    }

    Mono<Ticket> insert(
            NewTicket ticket, Labels.Priority priority, Assignment assignment, boolean dispatched, Instant now) {
        return sql.read(RESERVE, new Reservation(reservations.incrementAndGet()))
                .single()
                .map(serials -> new Ticket(
                        serials.id,
                        TicketNumber.ofSerial(serials.serial),
                        ticket.resident(),
                        ticket.category(),
                        ticket.title(),
                        ticket.summary(),
                        ticket.words(),
                        "",
                        ticket.place(),
                        ticket.placeText(),
                        ticket.parking(),
                        ticket.urgent(),
                        dispatched ? TicketStatus.DISPATCHED : TicketStatus.OPENED,
                        dispatched ? assignment : assignment.withAssignee(null),
                        null,
                        null,
                        new Labels(priority, List.of()),
                        null,
                        null,
                        null,
                        dispatched ? 2 : 1,
                        now,
                        now,
                        null,
                        ticket.aboutCompany()))
                .flatMap(this::withHolderNoted)
                .delayUntil(opened -> sql.write(INSERT, new Version(opened, TicketAction.OPEN)));
    }

    Mono<Ticket> withHolderNoted(Ticket ticket) {
        return organisations.current().map(ticket::withHolderNoted);
    }

    /** Adds a resident who does not follow the ticket yet. */
    Mono<Void> follow(TicketId ticket, ResidentId resident, String words, Instant now) {
        return LoadedTickets.current()
                .doOnNext(all -> all.addFollower(ticket, resident))
                .then(sql.write(FOLLOW, new Follower(ticket, resident, now, words)));
    }

    Mono<Void> unfollow(TicketId ticket, ResidentId resident) {
        return sql.execute(
                "with gone as (delete from ticket_follower where ticket_id = $1 and resident_id = $2 returning *) "
                        + REMEMBER_GONE,
                ticket,
                resident);
    }

    /** Removes all followers and returns them, the earliest first. */
    Flux<Follower> removeAllFollowers(TicketId ticket) {
        return sql.query(Follower.class, """
                with gone as (delete from ticket_follower where ticket_id = $1 returning *), former as (%s)
                select ticket_id as ticket, resident_id as resident, joined_at as at, words from gone order by joined_at, resident_id""".formatted(REMEMBER_GONE), ticket);
    }

    /** Notes which of a duplicate's plates, bays and chargers are new to the ticket that stays. */
    Mono<Void> addMergedParking(Ticket target, Ticket duplicate) {
        List<String> brought =
                duplicate.parking().without(target.parking().values()).values();
        return brought.isEmpty()
                ? Mono.empty()
                : sql.execute(
                        "update ticket set merged_parking = merged_parking || $2::text[] where id = $1",
                        target.id(),
                        brought);
    }

    /** Returns the plates, bays and chargers that a ticket has only from merges. */
    Flux<String> mergedParking(Ticket ticket) {
        return sql.query(String.class, "select unnest(merged_parking) from ticket where id = $1", ticket.id());
    }

    Mono<Void> removeMergedParking(Ticket ticket, List<String> values) {
        return sql.execute(
                "update ticket set merged_parking = array(select unnest(merged_parking) except select unnest($2::text[])) where id = $1",
                ticket.id(),
                values);
    }

    /** Stores the next version. The history refuses its event if another change has taken that version. */
    Mono<Void> update(Ticket next, TicketAction action) {
        return sql.write(UPDATE, new Version(next, action));
    }

    Mono<Void> append(TicketEvent event) {
        String cause = event.cause() == null ? null : event.cause().code();
        Event row =
                new Event(event.ticket(), event.action().code(), event.actor(), cause, event.note(), event.isPrivate());
        return LoadedTickets.current()
                .doOnNext(all -> all.apply(event))
                .then(sql.write(APPEND, row))
                .onErrorMap(
                        DuplicateKeyException.class,
                        taken -> new TicketChangedException(event.ticket().number()));
    }

    /** Adds the merged ticket's reporter and followers as followers of the target. */
    Mono<Void> copyFollowers(Ticket merged, Ticket into, Instant now) {
        return sql.execute("""
                        insert into ticket_follower (ticket_id, resident_id, joined_at)
                        select $1, resident_id, $2 from (
                            select resident_id from ticket where id = $3
                            union select resident_id from ticket_follower where ticket_id = $3) reporter
                        where resident_id <> $4 on conflict do nothing""", into.id(), now, merged.id(), into.resident());
    }

    /** Removes the followers that a merge has brought, unless another merged ticket brings them too. */
    Mono<Void> removeFollowers(Ticket merged, Ticket target) {
        return sql.execute("""
                with reporters as (
                    select id, resident_id from ticket where id = $2 or merged_into = $1
                    union select id, f.resident_id from ticket join ticket_follower f on f.ticket_id = id where id = $2 or merged_into = $1),
                gone as (delete from ticket_follower where ticket_id = $1 and joined_at >= $3 and resident_id in (
                    select resident_id from reporters group by resident_id having bool_and(id = $2)) returning *)
                """ + REMEMBER_GONE, target.id(), merged.id(), merged.updatedAt());
    }

    Mono<Void> link(TicketId one, TicketId other, Instant now) {
        return sql.execute("""
                        insert into ticket_link (ticket_id, other_id, linked_at)
                        values (least($1::bigint, $2::bigint), greatest($1::bigint, $2::bigint), $3) on conflict do nothing""", one, other, now);
    }

    /** Counts the ticket's open subtasks. */
    Mono<Long> countOpenSubtasks(TicketId ticket) {
        return sql.queryFirst(
                Long.class,
                "select count(*) from ticket_task where ticket_id = $1 and kind = 'part' and done_at is null",
                ticket);
    }

    Mono<Void> plan(TicketId ticket, Instant due) {
        return sql.execute("update ticket set planned_for = $1 where id = $2", due, ticket);
    }

    /** The agreed time of a planned ticket; empty for a report. */
    Mono<Instant> plannedFor(TicketId ticket) {
        return sql.queryFirst(
                Instant.class, "select planned_for from ticket where id = $1 and planned_for is not null", ticket);
    }
}
