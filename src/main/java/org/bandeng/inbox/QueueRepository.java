package org.bandeng.inbox;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.FlatPattern;
import org.bandeng.community.OpenId;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.conversation.history.DangerQuestions;
import org.bandeng.conversation.history.StaffWaits;
import org.bandeng.data.Coded;
import org.bandeng.data.Sql;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.survey.Ratings;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads the queue. It joins the tables of tickets and conversations, and writes none of them. */
@Repository
@RequiredArgsConstructor
public class QueueRepository {

    /** Counts are capped at this value, so their cost does not grow with the number of open tickets. */
    static final int MAX_COUNT = 1_000;

    /** Search scans only this many recent messages. They have no text index because it would slow down the webhook. */
    private static final int SEARCHED_MESSAGES = 200_000;

    /** Search checks the conversations of at most this many residents for a message that the reader may see. */
    private static final int MATCHED_RESIDENTS = 100;

    /** A row's latest message is looked for among this many, so a long conversation does not slow the queue. */
    private static final int RECENT_MESSAGES = 50;

    /**
     * Selects the rows that the reader may see. Every statement starts with it; {@link #query} binds its parameters and fills in the reader's
     * firm. A conversation is a firm's only once its people have written in it, and a resident without a home only through a ticket.
     */
    private static final String VISIBLE = """
                with reader as not materialized (select %s::bigint as firm),
            tickets as not materialized (select t.*, first_missed(t, $5) as missed from ticket t where ($1 or place_id = any($2) or assignee_id = $3) and %s),
                residents as not materialized (select * from resident r where $4 and erased_at is null
                    and ($1 and (home_id is not null or (select firm is null from reader)) or home_id = any($2)
                    or exists (select 1 from tickets t where t.resident_id = r.id)
                    or exists (select 1 from ticket_follower f join tickets t on t.id = f.ticket_id where f.resident_id = r.id))),
                handlers as not materialized (select id from staff where left_at is null and role <> 'viewer'),
            with_staff as not materialized (
                select r.id, r.passed_on, r.with_staff_since as began, (select id from handlers where id = reply.staff_id) as staff_id,
                    reply.id is null or next.created_at is not null as waits,
                        coalesce(next.created_at, reply.created_at, r.with_staff_since) as since, (select min(at) %s) as requested_at
                    from reader, residents r %s
                where r.with_staff_since is not null and (firm is null or reply.staff_id in (select id from staff where employer_id = firm)))
            """;

    /** Holds for a message of resident {@code r}, unless it is the code with which a colleague has linked their WeChat. */
    private static final String NO_LINK_CODE =
            "not (content ~ '^\\s*(绑定|邀请码)' and exists (select 1 from staff where resident_id = r.id))";

    /** Selects the queue entry columns for each row of {@code page}. */
    private static final String ENTRIES = """
                select t.number, p.resident_id, p.reason, p.since, t.status, coalesce(t.version, 0) as version, t.due_at, first_missed(t, $5) as late_since,
                    coalesce(p.title, quoted.content, '') as title, quoted.id as quoted_id,
                coalesce(t.title, '') as subject, r.name as reporter,
                t.assignee_id, coalesce(t.place_text, '') as place, coalesce(s.name, t.office, '') as owner,
                    %1$s as mark, coalesce(w.waits and not w.passed_on, false) as waits, coalesce(w.passed_on, false) as passed_on,
                    exists (select 1 from ticket_event e where e.ticket_id = t.id and e.version = t.version and e.cause = 'discarded') as discarded,
                    coalesce((select id from message where resident_id = r.id order by resident_id desc, id desc limit 1), 0) as last_message_id,
                    t.id is null and exists (select 1 from message m where m.resident_id = r.id and m.direction = 'in' and m.kind not in ('event', 'report', 'sealed')
                        and m.created_at >= p.began and m.id > r.done_until and m.id is distinct from quoted.id and %2$s) as has_more_words,
                    coalesce(t.open and (seen.at is null
                        or exists (select 1 from ticket_event e where e.ticket_id = t.id and e.at > seen.at and e.staff_id is distinct from $3)
                        or exists (select 1 from message m where m.resident_id = r.id and m.direction = 'in' and m.created_at > seen.at)), p.reason in ('waiting', 'passed_on')) as unread,
                    t.complained_at is not null as complained, t.appointment_start, t.appointment_end,
                    p.reason in ('waiting', 'passed_on', 'talking') and exists (select 1 from message m where m.resident_id = r.id and m.kind = 'voice'
                        and m.content = '' and m.created_at >= p.began) as untranscribed
                from page p join resident r on r.id = p.resident_id left join ticket t on t.id = p.ticket_id
                    left join lateral (select id, content from message where p.title is null and t.id is null and resident_id = r.id and direction = 'in'
                    and kind in ('text', 'voice') and created_at >= p.began and id > r.done_until and %2$s
                    order by (p.reason = 'passed_on' and interpretation like '%%"unknown-words"%%') is not true, length(content) < 5, id limit 1) quoted on true
                left join with_staff w on w.id = r.id and (t.id is null or t.id = (select id from tickets where resident_id = r.id and open order by urgent desc, id desc limit 1))
                left join staff s on s.id = case when t.id is null then p.owner_id else t.assignee_id end left join ticket_seen seen on seen.ticket_id = t.id and seen.staff_id = $3
                order by p.position""".formatted(Ratings.MARK, NO_LINK_CODE);

    /**
     * Selects the conversations that need staff. Each shares the row of its resident's latest open ticket, if any; urgent
     * tickets take precedence.
     */
    private static final String CONVERSATIONS = """
                , conversations as (
                    select t.id as ticket_id, c.id as resident_id, c.reason, c.since, c.began, coalesce(c.staff_id, t.assignee_id) as owner_id from (
                        select id, case when passed_on then 'passed_on' when waits then 'waiting' else 'talking' end as reason, since, began - interval '30 minutes' as began, staff_id
                            from with_staff where waits or since > $5 - interval '1 day'
                        union all select r.id, 'danger', m.created_at, m.created_at, null from message m join residents r on r.id = m.resident_id
                            where m.created_at > $5 - interval '3 hours' and m.id > r.done_until and %s
                        union all select r.id, 'home_visit', d.created_at, null, null from home_visit_task d join residents r on r.id = resident_id where done_at is null
                        and exists (select 1 from reader where $1 and firm is null or exists (
                        select 1 from message m where m.id = d.message_id and (m.ticket_id is null and firm is null or m.ticket_id in (select id from tickets))))
                        union all select r.id, 'mentioned', at, null, $3 from resident_note join residents r on r.id = resident_id where unread_by <> '{}' and $3 = any(unread_by)
                        union all select r.id, 'mentioned', m.created_at, m.created_at, $3 from message m join residents r on r.id = m.resident_id where m.unread_by = $3
                        union all select r.id, 'unfinished', turn.at, turn.at - interval '10 seconds', null
                            from ((select resident_id from conversation_wait order by due_at desc limit 200)
                                union (select resident_id from dialog_turn where ending = 'paused' and at > $5 - interval '1 day' order by at desc limit 200)) asked
                            join residents r on r.id = asked.resident_id
                            join lateral (select at from dialog_turn where resident_id = r.id and first order by id desc limit 1) turn on true
                            where $1 and (select firm is null from reader)
                        and not exists (select 1 from ticket where resident_id = r.id and updated_at >= turn.at - interval '10 seconds')
                                and not exists (select 1 from staff where resident_id = r.id)
                                and exists (select 1 from message where resident_id = r.id and id > r.done_until and direction = 'in' and kind not in ('event', 'report', 'sealed'))) c
                    left join lateral (select id, assignee_id from tickets where resident_id = c.id and open and c.reason <> 'unfinished'
                        order by urgent desc, id desc limit 1) t on true)
            """.formatted(DangerQuestions.UNANSWERED);

    /** Selects the tickets, open or not, that wait for a follow-up call or mention the reader. */
    private static final String CALLED = """
            , called as (
                select ticket_id, 'callback' as reason, created_at as since, assignee_id as owner_id from ticket_task where $4 and done_at is null and kind = 'call-back'
                union all select ticket_id, 'mentioned', m.at, staff_id from ticket_mention m left join ticket_seen s using (staff_id, ticket_id)
                where staff_id = $3 and (s.at is null or s.at < m.at))
            """;

    private final Sql sql;
    private final Clock clock;

    /**
     * The permissions of the user who reads the queue.
     *
     * @param conversations whether the user may read conversations
     */
    public record Reader(TicketVisibility visibility, boolean conversations) {}

    /** The row counts of the views, each capped at about {@link #MAX_COUNT}. */
    record Counts(long open, long mine, long unassigned, long passedOn, long overdue) {}

    /** The views of the queue. */
    public enum View implements Coded {
        OPEN("true"),
        MINE("owner_id = $3"),
        UNASSIGNED("owner_id is null"),
        /** Conversations only. Each keeps its gravest reason, so that a possible danger shows here too. */
        PASSED_ON("resident_id in (select id from with_staff where passed_on)");

        private final String condition;

        View(String condition) {
            this.condition = condition;
        }
    }

    /** Returns the first rows of a view, ordered by reason and then by longest wait. Ordinary tickets are ordered newest first. */
    public Flux<QueueEntry> queue(Reader reader, View view, int limit) {
        if (view == View.PASSED_ON) {
            return conversations(reader, view.condition, limit);
        }
        return query(
                QueueEntry.class,
                reader,
                CONVERSATIONS + CALLED + """
                        , viewed as not materialized (select * from (select *, assignee_id as owner_id from tickets where open) t where %1$s),
                candidates as (
                    select * from conversations where %1$s and (reason <> 'talking' or ticket_id is null)
                    union all (select id, resident_id, 'urgent', opened_at, null, owner_id from viewed where urgent order by opened_at limit $6)
                    union all (select id, resident_id, 'today', opened_at, null, owner_id from viewed where priority = 'today' order by opened_at limit $6)
                    union all (select id, resident_id, 'complained', complained_at, null, owner_id from (select *, assignee_id as owner_id from tickets) t
                        where complained_at is not null and %1$s order by complained_at limit $6)
                    union all (select id, resident_id, 'late', late_since, null, owner_id from viewed where late_since is not null order by late_since limit $6)
                    union all (select id, resident_id, 'late', missed, null, owner_id from viewed where due_at <= $5 and missed is not null order by due_at limit $6)
                    union all (select id, resident_id, 'soon', due_at, null, owner_id from viewed where remind_at is null and status <> 'waiting' order by due_at limit $6)
                    union all (select id, resident_id, 'none', opened_at, null, owner_id from viewed order by opened_at desc limit $6)
                    union all select id, resident_id, reason, since, null, assignee_id from called join tickets on id = ticket_id where %1$s),
                page as (
                    select *, null as title, row_number() over (order by rank, case when reason <> 'none' then since end, since desc, ticket_id desc) as position
                    from (select distinct on (ticket_id, resident_id) *, array_position($7::text[], reason) as rank from candidates order by ticket_id, resident_id, rank) entries
                    order by position limit $6)
                """.formatted(view.condition) + ENTRIES,
                limit,
                List.of(QueueEntry.Reason.values()));
    }

    /** Returns for each of these residents the first reason that their conversation has to be in the queue, if any. */
    public Flux<QueueEntry> conversationsOf(Reader reader, List<ResidentId> residents) {
        return conversations(reader, "resident_id = any($8::bigint[])", residents.size(), residents);
    }

    private Flux<QueueEntry> conversations(Reader reader, String condition, int limit, Object... more) {
        Stream<Object> values = Stream.of(limit, List.of(QueueEntry.Reason.values()));
        return query(
                QueueEntry.class,
                reader,
                CONVERSATIONS + """
                , page as (
                    select *, null as title, row_number() over (order by array_position($7::text[], reason), since, resident_id) as position
                    from (select distinct on (resident_id) * from conversations where %s
                        order by resident_id, array_position($7::text[], reason)) entries
                    order by position limit $6)
                """.formatted(condition) + ENTRIES,
                Stream.concat(values, Stream.of(more)).toArray());
    }

    /** Returns the rows of these tickets, in their order. */
    public Flux<QueueEntry> entriesOf(Reader reader, List<Ticket> tickets) {
        return query(
                QueueEntry.class,
                reader,
                """
                , page as (select id as ticket_id, resident_id, opened_at as since, null::timestamptz as began, null as title, assignee_id as owner_id, position,
                    case when not open then 'none' when urgent then 'urgent' when priority = 'today' then 'today'
                        when resident_id in (select id from with_staff where waits and not passed_on) then 'waiting' else 'none' end as reason
                    from unnest($6::bigint[]) with ordinality given (id, position) join tickets using (id))
                """ + ENTRIES,
                tickets.stream().map(Ticket::id).toList());
    }

    /**
     * Finds the latest message of each row. For a ticket it is one that came after the report, and is attached to the ticket or was
     * written while staff have the conversation. The caller must drop the hidden messages.
     */
    Flux<LatestMessage> latestMessages(List<QueueEntry> rows) {
        return sql.query(
                LatestMessage.class,
                """
                select (given.position - 1)::int as row, m.id, m.resident_id, m.author, m.kind,
                    left(coalesce(m.facts ->> 'text', m.content), 80) as text
                from unnest($1::bigint[], $2::bigint[]) with ordinality given (resident_id, number, position)
                join resident r on r.id = given.resident_id left join ticket t on t.number = given.number
                cross join lateral (select min(id) as id from (
                    select id from message where ticket_id = t.id and kind in ('text', 'voice') offset 0) attached) report
                cross join lateral (
                    select * from (select * from message where resident_id = r.id order by resident_id desc, id desc limit $3) recent
                    where author in ('resident', 'staff') and kind in ('text', 'voice', 'image', 'video', 'position') and %s
                        and (t.id is null or (author = 'staff' or id > coalesce(report.id, 0))
                            and (ticket_id = t.id or ticket_id is null and t.open and created_at >= r.with_staff_since - interval '30 minutes'))
                    order by id desc limit 1) m""".formatted(NO_LINK_CODE),
                rows.stream().map(QueueEntry::residentId).toList(),
                rows.stream()
                        .map(row -> row.number() == null ? 0L : row.number().value())
                        .toList(),
                RECENT_MESSAGES);
    }

    /** The messages of one resident that contain a text, latest first. */
    record Match(ResidentId residentId, List<Long> messageIds) {}

    /** Finds a text in the recent messages of the reader's residents, latest first. The caller must drop the hidden messages. */
    Flux<Match> matchingMessages(Reader reader, String text) {
        return query(
                Match.class,
                reader,
                """
                select resident_id, ids as message_ids from (
                    select resident_id, array_agg(id order by id desc) as ids, max(id) as latest from message
                    where $4 and id > coalesce((select id from message order by id desc offset $7 limit 1), 0) and author in ('resident', 'staff') and kind in ('text', 'voice')
                        and case when content like any($10::text[]) then content ~* $6 end
                    group by resident_id) found join residents r on r.id = resident_id
                where not starts_with(open_id, $8) order by latest desc limit $9""",
                SearchText.regex(text),
                SEARCHED_MESSAGES,
                OpenId.OFFICE,
                MATCHED_RESIDENTS,
                SearchText.likePatterns(text));
    }

    /** Finds residents by name or telephone number, the registered ones, and the senders of these messages. Such a message is the title of its row. */
    Flux<QueueEntry> search(
            Reader reader, String text, String phoneHash, List<ResidentId> registered, List<Long> messages, int limit) {
        return query(
                QueueEntry.class,
                reader,
                """
                , found as (
                    select resident_id, content, created_at as at from message where id = any($8::bigint[])
                    union all select id, '', coalesce(last_message_at, $5) from resident where name <> '' and name ~* $6 or phone_hash = $7
                    union all select id, '', coalesce(last_message_at, $5) from resident where id = any($11::bigint[])),
                page as (select null::bigint as ticket_id, resident_id, 'none' as reason, at as since, at as began, content as title,
                        null::bigint as owner_id, row_number() over (order by at desc) as position
                    from (select distinct on (resident_id) * from found order by resident_id, at desc) latest join residents r on r.id = resident_id
                    where not starts_with(open_id, $10) order by position limit $9)
                """ + ENTRIES,
                SearchText.regex(text),
                phoneHash,
                messages,
                limit,
                OpenId.OFFICE,
                registered);
    }

    /** A resident in the list of residents. */
    public record Contact(
            long id,
            String name,
            @Nullable PlaceId homeId,
            String homeRoom,
            @Nullable Instant lastMessageAt,
            long openTickets) {}

    /**
     * Finds residents by name, telephone number or home; those who wrote last come first. An empty text finds everybody.
     * A firm finds only the reporters of its tickets, because the others have written to the community.
     */
    public Flux<Contact> contacts(Reader reader, String text, String phoneHash, List<PlaceId> homes, int limit) {
        return query(Contact.class, reader, """
                select r.*, (select count(*) from tickets where resident_id = r.id and open) as open_tickets from (select id, name, home_id, home_room, case when firm is null then last_message_at end as last_message_at
                      from reader, residents r where not starts_with(open_id, $10) and (firm is null or exists (select from tickets where resident_id = r.id)) and (name ~* $6 or phone_hash = $7 or home_id = any($8::bigint[]) or home_room ~* $6)
                    order by last_message_at desc nulls last, id desc limit $9) r""", SearchText.regex(text), phoneHash, homes, limit, OpenId.OFFICE);
    }

    /** Finds the residents who live in the flat that a text names. */
    public Flux<Contact> livingAt(Reader reader, String text, PlaceDirectory directory) {
        return Mono.justOrEmpty(FlatPattern.of(text))
                .flatMapMany(flat -> query(
                        Contact.class,
                        reader,
                        """
                select r.*, (select count(*) from tickets where resident_id = r.id and open) as open_tickets
                from residents r where home_id = any($6::bigint[]) and home_room = $7 order by id""",
                        List.copyOf(directory.idsOf(place -> flat.isIn(place.fullName() + flat.room()))),
                        flat.room()));
    }

    /** Counts the same rows that {@link #queue} lists. */
    public Mono<Counts> counts(Reader reader) {
        return query(Counts.class, reader, CONVERSATIONS + CALLED + """
                , listed as (select bool_or(owner_id = $3) as mine, bool_or(owner_id is null) as unassigned from (
                    select ticket_id, resident_id, owner_id from conversations where reason <> 'talking' or ticket_id is null
                    union all (select id, resident_id, assignee_id from tickets where open limit $6)
                    union all (select id, resident_id, assignee_id from tickets where open and assignee_id = $3 limit $6)
                    union all (select id, resident_id, assignee_id from tickets where open and assignee_id is null limit $6)
                    union all (select id, resident_id, assignee_id from tickets where complained_at is not null limit $6)
                    union all select id, resident_id, owner_id from called join tickets on id = ticket_id) reasons
                    group by ticket_id, resident_id)
                select count(*) as open, count(*) filter (where mine) as mine, count(*) filter (where unassigned) as unassigned,
                    (select count(*) from with_staff where passed_on) as passed_on,
                    (select count(*) from (select from tickets where open and (late_since is not null or due_at <= $5) and missed is not null limit $6) t) as overdue
                from listed""", MAX_COUNT)
                .next();
    }

    /**
     * Returns the latest 100 unaccepted emergencies, as many matters for today, then 100 waiting residents, those with passed-on words last. A wait alerts anew when the resident asks for
     * a person, and for further words that fit nothing, which may be a cry for help.
     */
    public Flux<Alert> alerts(Reader reader) {
        return query(Alert.class, reader, """
                (select number::text as id, true as emergency, false as today, false as passed_on, '/inbox/tickets/' || number as path, number || ' ' || title as subject
                    from tickets where open and urgent and status in ('opened', 'dispatched') order by opened_at desc limit 100)
                union all (select number || ' today', false, true, false, '/inbox/tickets/' || number, number || ' ' || title
                from tickets where open and priority = 'today' and not urgent and status in ('opened', 'dispatched') order by opened_at desc limit 100)
                union all (select id || '@' || extract(epoch from greatest(since, requested_at,
                    (select max(created_at) from message where resident_id = w.id and ticket_id is null and interpretation like '%"unknown-words"%'))), false, false, passed_on, coalesce(
                    (select '/inbox/tickets/' || number from tickets t where t.resident_id = w.id and open order by urgent desc, id desc limit 1), '/inbox/residents/' || id), ''
                    from with_staff w where waits order by passed_on, since desc limit 100)""");
    }

    private <T> Flux<T> query(Class<T> type, Reader reader, String statement, Object... more) {
        Scope scope = reader.visibility.scope();
        Stream<Object> common = Stream.of(
                scope.isEverywhere(),
                scope.ids(),
                Objects.requireNonNullElse(reader.visibility.staff(), new StaffId(0)),
                reader.conversations,
                clock.instant());
        Scope.Firm firm = scope.firm();
        String visible = VISIBLE.formatted(
                firm == null ? "null" : firm.id().value(),
                reader.visibility.firmCondition("t"),
                StaffWaits.OPEN_REQUESTS,
                StaffWaits.REPLY_AND_NEXT);
        return sql.query(
                type,
                visible + statement,
                Stream.concat(common, Stream.of(more)).toArray());
    }
}
