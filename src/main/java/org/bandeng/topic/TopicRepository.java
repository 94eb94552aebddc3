package org.bandeng.topic;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceListener;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.data.ValidationException;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores topics with their entries and tickets. */
@Repository
@RequiredArgsConstructor
public class TopicRepository implements PlaceListener {

    private static final String ENTRIES =
            "select *, row_number() over (partition by kind, author order by at, id) as round from topic_entry ";

    private static final String ACTION_ITEMS =
            "select m.*, p.title as topic_title from topic_action_item m join topic p on p.id = m.topic_id ";

    private final Sql sql;
    private final TicketRepository tickets;
    private final ParticipantRepository participants;
    private final Clock clock;

    public Mono<Topic> find(long id) {
        return sql.queryFirst(Topic.class, "select * from topic where id = $1", id);
    }
    /** Locks a topic. Fails with a {@link ValidationException} unless it has one of the statuses. */
    Mono<Topic> lock(long id, Topic.Status... expected) {
        return sql.queryFirst(
                        Topic.class,
                        "select * from topic where id = $1 and status = any($2) for no key update",
                        id,
                        List.of(expected))
                .switchIfEmpty(ValidationException.error("changed"));
    }
    /** Returns the topics that a colleague may see, unfinished ones first; with an id other than 0 only that one. */
    public Flux<Topic> visibleTo(StaffId staff, Scope scope, long id) {
        return sql.query(Topic.class, """
                select * from topic t where $4 in (0, id) and case
                    when closed then convenor_id = $1 or exists (select 1 from topic_participant where topic_id = t.id and staff_id = $1)
                    else $2 or place_id is null or place_id = any($3) or further_place_ids && $3::bigint[] end
                order by status in ('done', 'dropped', 'declined'), updated_at desc, id desc limit 300""", staff, scope.isEverywhere(), scope.ids(), id);
    }
    /** Returns the topics that concern a resident now or ended within two weeks, undecided ones first. */
    public Flux<Topic> concerning(Resident resident) {
        return participants
                .asColleague(resident.id())
                .map(Participant::topicId)
                .collectList()
                .flatMapMany(joined -> concerning(resident, joined));
    }

    private Flux<Topic> concerning(Resident resident, List<Long> asColleague) {
        return sql.query(Topic.class, """
                select * from topic t where (status in ('proposed', 'open', 'decided') or updated_at > $3 - interval '14 days')
                    and (exists (select 1 from topic_participant where topic_id = t.id and resident_id = $1) or id = any($4::bigint[])
                        or not closed and status not in ('proposed', 'declined') and (place_id is null
                            or $2::bigint in (select places_within(one) from unnest(place_id || further_place_ids) one)))
                order by status <> 'open', updated_at desc, id desc""", resident.id(), resident.home(), clock.instant(), asColleague);
    }
    /** Returns the topics whose meeting is open or within twelve hours, the nearest first. */
    public Flux<Topic> meetingToday() {
        return sql.query(Topic.class, """
                select * from topic where status in ('open', 'decided') and (chair_id is not null or abs(extract(epoch from meeting_at - $1)) < 43200)
                order by chair_id is null, abs(extract(epoch from meeting_at - $1))""", clock.instant());
    }
    /** Finds the topic that one of the tickets is a report or an action item of. */
    public Mono<Topic> ofTickets(List<TicketNumber> numbers) {
        return sql.queryFirst(Topic.class, """
                select * from topic where id in (select topic_id from topic_report where ticket_number = any($1::bigint[])
                    union select topic_id from topic_action_item where ticket_number = any($1::bigint[])) order by closed, id desc""", numbers);
    }

    Mono<Topic> insert(Topic.Draft draft, @Nullable StaffId convenor) {
        return sql.queryFirst(
                Topic.class,
                """
                insert into topic (forum, closed, place_id, further_place_ids, title, description, convenor_id, status, opened_at, updated_at)
                values (:forum, :closed, :place, :further::bigint[], :title, :description, :convenor,
                    case when :convenor::bigint is null then 'proposed' else 'open' end, :now, :now) returning *""",
                SqlParameters.of(draft)
                        .with("place", draft.area().first())
                        .with("further", draft.area().further())
                        .with("convenor", convenor)
                        .with("now", clock.instant()));
    }

    Mono<Topic> describe(long id, Topic.Draft draft, StaffId convenor) {
        return update(
                id,
                """
                forum = $3, place_id = $4, title = $5, description = $6, convenor_id = coalesce(convenor_id, $7),
                further_place_ids = $8::bigint[], status = replace(status, 'proposed', 'open')""",
                draft.forum(),
                draft.area().first(),
                draft.title(),
                draft.description(),
                convenor,
                draft.area().further());
    }

    Mono<Topic> takeUp(long id, StaffId convenor) {
        return update(
                id, "convenor_id = coalesce(convenor_id, $3), status = replace(status, 'proposed', 'open')", convenor);
    }

    Mono<Topic> removeMeeting(long id) {
        return update(id, "meeting_at = null, venue = ''");
    }

    Mono<Topic> setMeeting(long id, Topic.Meeting meeting) {
        return update(id, "meeting_at = $3, venue = $4", meeting.at(), meeting.venue());
    }

    Mono<Topic> setChair(long id, @Nullable StaffId chair) {
        return update(
                id,
                "chair_id = $3, meeting_at = coalesce(meeting_at, case when $3::bigint is not null then $2 end)",
                chair);
    }

    Mono<Topic> setDecision(long id, Topic.Status status, String decision) {
        return update(
                id,
                "status = $3, decision = $4, decided_at = coalesce(decided_at, case when $3 = 'decided' then $2 end)",
                status,
                decision);
    }

    /** Returns when a topic was first decided; empty if it was not, or if the time is unknown. */
    Mono<Instant> decidedAt(long id) {
        return sql.queryFirst(
                Instant.class, "select decided_at from topic where id = $1 and decided_at is not null", id);
    }

    Mono<Topic> setResult(long id, Topic.Status status, String result) {
        return update(id, "status = $3, result = $4, chair_id = null", status, result);
    }

    Mono<Topic> countNotification(long id) {
        return update(id, "notified = notified + 1");
    }

    private Mono<Topic> update(long id, String assignments, @Nullable Object... values) {
        return sql.queryFirst(
                Topic.class,
                "update topic set updated_at = $2, " + assignments + " where id = $1 returning *",
                Stream.concat(Stream.of(id, clock.instant()), Arrays.stream(values))
                        .toArray());
    }
    /** Returns the entries of a topic, oldest first. */
    public Flux<TopicEntry> entries(long topic) {
        return sql.query(TopicEntry.class, ENTRIES + "where topic_id = $1 order by at, id", topic);
    }

    public Flux<TopicEntry> entries(long topic, TopicEntry.Kind kind) {
        return entries(topic).filter(entry -> entry.kind() == kind);
    }

    public Mono<TopicEntry> entry(long id) {
        return sql.queryFirst(TopicEntry.class, ENTRIES + "where id = $1", id);
    }
    /** Adds an entry and returns its id. */
    public Mono<Long> addEntry(
            long topic,
            TopicEntry.Kind kind,
            @Nullable ResidentId resident,
            String author,
            String content,
            @Nullable Long media) {
        return sql.queryFirst(Long.class, """
                with touched as (update topic set updated_at = $7 where id = $1 and closed)
                insert into topic_entry (topic_id, kind, resident_id, author, content, media_id, at) values ($1, $2, $3, $4, $5, $6, $7) returning id""", topic, kind, resident, author, content, media, clock.instant());
    }
    /** Adds an entry of the staff. */
    public Mono<Long> addEntry(long topic, TopicEntry.Kind kind, String content) {
        return addEntry(topic, kind, null, "", content, null);
    }
    /** Deletes an entry. Terms stay: they are the record of what was confirmed. */
    public Mono<Void> deleteEntry(long topic, long id) {
        return sql.execute("delete from topic_entry where topic_id = $1 and id = $2 and kind <> 'terms'", topic, id);
    }
    /** Shows a party's statement to the other side. */
    public Mono<Void> makeOffer(long topic, long id) {
        return sql.execute(
                "update topic_entry set kind = 'offer', consent = 'none' where topic_id = $1 and id = $2 and kind = 'statement'",
                topic,
                id);
    }

    /** Records that the author of a statement is being asked to show it. Returns false if they have answered meanwhile. */
    Mono<Boolean> awaitConsent(long id) {
        return sql.update(
                        "update topic_entry set consent = 'asked' where id = $1 and kind = 'statement' and consent <> 'refused'",
                        id)
                .map(rows -> rows > 0);
    }

    /** Records that a party refuses to show their words. An offer is hidden from the other side again. */
    public Mono<Void> withhold(long topic, long id) {
        return sql.execute(
                "update topic_entry set kind = 'statement', consent = 'refused' where topic_id = $1 and id = $2 and kind in ('statement', 'offer')",
                topic,
                id);
    }

    public Mono<Void> rewriteEntry(long id, String content) {
        return sql.execute("update topic_entry set content = $2 where id = $1", id, content);
    }

    Mono<Void> linkEntry(long id, TicketNumber ticket) {
        return sql.execute("update topic_entry set ticket_number = $2 where id = $1", id, ticket);
    }

    Mono<Void> fileResolutions(long topic) {
        return sql.execute(
                "update topic_entry set kind = 'minutes' where topic_id = $1 and kind = 'resolution'", topic);
    }

    /** A reason names the option that its writer chose. */
    Mono<Void> forgetVoters(long topic) {
        return sql.execute("update topic_entry set resident_id = null where topic_id = $1 and author <> ''", topic);
    }

    /** Attaches reports. Their reporters hear of the topic first. */
    public Mono<Void> attach(long topic, List<Ticket> tickets) {
        return sql.execute(
                "insert into topic_report select $1, unnest($2::bigint[]) on conflict do nothing",
                topic,
                tickets.stream().map(Ticket::number).toList());
    }

    public Mono<Void> detach(long topic, long ticketNumber) {
        return sql.execute(
                "with touched as (update topic set updated_at = $3 where id = $1) delete from topic_report where topic_id = $1 and ticket_number = $2",
                topic,
                ticketNumber,
                clock.instant());
    }

    public Flux<TicketNumber> reports(long topic) {
        return sql.query(
                TicketNumber.class, "select ticket_number from topic_report where topic_id = $1 order by 1", topic);
    }

    Mono<Void> addActionItem(long topic, ActionItem.Draft actionItem, TicketNumber ticket) {
        return sql.execute(
                "insert into topic_action_item (ticket_number, topic_id, content, responsible, owner, due_on) values ($1, $2, $3, $4, $5, $6)",
                ticket,
                topic,
                actionItem.content(),
                actionItem.assignee().name(),
                actionItem.owner(),
                actionItem.dueOn());
    }

    Mono<Void> strike(TicketNumber ticket, String reason) {
        return sql.execute("update topic_action_item set struck = $2 where ticket_number = $1", ticket, reason);
    }

    public Flux<ActionItem> actionItems(long topic) {
        return withProgress(
                sql.query(ActionItemRow.class, ACTION_ITEMS + "where p.id = $1 order by ticket_number", topic),
                ticket -> true);
    }

    /** Returns the action items that were decided or are due in a year. */
    public Flux<ActionItem> actionItemsOf(int year) {
        return withProgress(
                sql.query(
                        ActionItemRow.class,
                        ACTION_ITEMS + "where extract(year from due_on) >= $1 order by p.id desc, ticket_number",
                        year),
                ticket -> ticket.openedAt().atZone(clock.getZone()).getYear() <= year);
    }

    private Flux<ActionItem> withProgress(Flux<ActionItemRow> found, Predicate<TicketRepository.Progress> wanted) {
        return found.collectList()
                .flatMapMany(rows -> tickets.progressOf(
                                rows.stream().map(ActionItemRow::ticketNumber).toList())
                        .flatMapMany(progress -> Flux.fromIterable(rows)
                                .concatMap(row -> Mono.justOrEmpty(progress.get(row.ticketNumber))
                                        .filter(wanted)
                                        .map(row::with))));
    }

    private record ActionItemRow(
            long topicId,
            String topicTitle,
            String content,
            String responsible,
            String owner,
            LocalDate dueOn,
            TicketNumber ticketNumber,
            String struck) {
        ActionItem with(TicketRepository.Progress ticket) {
            return new ActionItem(
                    topicId,
                    topicTitle,
                    content,
                    responsible,
                    owner,
                    dueOn,
                    ticketNumber,
                    ticket.status(),
                    ticket.outcome(),
                    struck);
        }
    }

    @Override
    public Mono<Void> placesMoved(Moves moves) {
        Object[] merges = moves.merges().parameters();
        return sql.execute("update topic set place_id = new_id from" + Moves.TABLE + "where place_id = old_id", merges)
                .then(sql.execute("update topic set" + Moves.ofArray("further_place_ids"), merges));
    }
}
