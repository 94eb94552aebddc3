package org.bandeng.ticket;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Redaction;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Erases personal data from tickets. Keeps the category, stairwell, times and outcome. */
@Repository
@RequiredArgsConstructor
public class TicketDataStore implements PersonalDataStore {

    private final Sql sql;
    private final PlaceRepository places;

    /** Everybody who follows a ticket, or has followed it. */
    private static final String FOLLOWED =
            "(select ticket_id, resident_id from ticket_follower union select ticket_id, resident_id from ticket_former_follower)";

    /** An erased resident's ticket that is no longer open. */
    public record EndedTicket(
            long id,
            long number,
            ResidentId residentId,
            @Nullable PlaceId placeId) {}

    @Override
    public Mono<Void> erase(long resident) {
        return sql.executeEach(
                resident,
                "delete from staff_correction where ticket_id in (select id from ticket where resident_id = $1)",
                "delete from ticket_follower where resident_id = $1",
                "delete from ticket_former_follower where resident_id = $1",
                "update survey set comment = null where resident_id = $1");
    }

    /**
     * Returns up to 100 tickets that still contain an erased resident's text. Open tickets keep it, because the assignee still
     * needs it.
     */
    public Flux<EndedTicket> withWordsToErase() {
        return sql.query(EndedTicket.class, """
                select t.id, t.number, t.resident_id, t.place_id from ticket t join resident r on r.id = t.resident_id
                where r.erased_at is not null and not t.words_forgotten and not t.open limit 100""");
    }

    /** Erases all that anybody has typed into the ticket, and the flat number, in the caller's transaction. Any of it may name the resident. */
    public Mono<Void> eraseWords(EndedTicket ticket) {
        return allowErasing()
                .then(places.directory())
                .flatMap(directory -> sql.execute("""
                        with events as (update ticket_event set place_text = $2, tags = '{}',
                                note = case when type in ('rate', 'merge', 'link') or type = 'prioritize' and staff_id is not null then note else '' end
                                where ticket_id = $1),
                            referrals as (update ticket_referral set request = '', answer = '', withdrawn_at = coalesce(withdrawn_at, created_at) where ticket_id = $1),
                            tasks as (update ticket_task set title = '××', result = '' where ticket_id = $1),
                        prices as (update ticket_price set quote_for = '' where ticket_id = $1),
                        followers as (update ticket_follower set words = '' where ticket_id = $1)
                        update ticket set summary = '', words = '', gist = '', place_text = $2, tags = '{}', plate = '', bay = '', charger = '',
                    merged_parking = '{}', words_forgotten = true where id = $1""", ticket.id, directory.nameOf(ticket.placeId)));
    }

    /** A ticket in which a resident may be named. It is their own if they reported it. */
    public record RelatedTicket(long id, long number, boolean own) {}

    /** Returns the resident's tickets, those that they follow, and those that are merged or linked with one of them. */
    public Flux<RelatedTicket> relatedTo(ResidentId resident) {
        return sql.query(RelatedTicket.class, """
                with own as (select id, merged_into from ticket where id in (
                    select id from ticket where resident_id = $1 union select ticket_id from %s f where resident_id = $1))
                select id, number, resident_id = $1 as own from ticket where id in (select id from own union select merged_into from own
                    union select other_id from ticket_link join own on ticket_id = own.id
                    union select ticket_id from ticket_link join own on other_id = own.id)""".formatted(FOLLOWED), resident);
    }

    /** Returns what the resident has said on their own tickets. */
    public Flux<String> wordsOf(ResidentId resident) {
        return sql.query(String.class, "select words from ticket where resident_id = $1", resident)
                .concatWith(notesBy(resident, "actor = 'resident'"));
    }

    /** Returns what followers have said on the resident's own tickets. */
    public Flux<String> neighboursWordsOn(ResidentId resident) {
        return notesBy(resident, "actor = 'neighbour'");
    }

    /** Returns what staff have typed into the resident's own tickets. */
    public Flux<String> staffTextsOn(ResidentId resident) {
        return sql.query(String.class, """
                with own as (select * from ticket where resident_id = $1)
                select unnest(tags || summary || gist) from own
                union select unnest(array[title, result]) from ticket_task where ticket_id in (select id from own)""", resident)
                .concatWith(notesBy(resident, "actor not in ('resident', 'neighbour')"));
    }

    private Flux<String> notesBy(ResidentId reporter, String condition) {
        return sql.query(
                String.class,
                "select distinct note from ticket_event where ticket_id in (select id from ticket where resident_id = $1) and "
                        + condition,
                reporter);
    }

    /**
     * A follower's words in a ticket's history, which does not record who of them wrote.
     *
     * @param others the ticket's other followers
     * @param commented whether the words are a whole comment of the resident on a rating
     */
    public record NeighbourNote(
            long id, long ticketId, long number, String note, Instant at, List<Long> others, boolean commented) {}

    /** Returns all followers' words on the tickets that a resident follows or has followed. */
    public Flux<NeighbourNote> neighbourNotesAround(ResidentId resident) {
        return sql.query(NeighbourNote.class, """
                select e.id, e.ticket_id, t.number, e.note, e.at,
                    array(select resident_id from %1$s o where ticket_id = t.id and resident_id <> $1) as others,
                    exists (select 1 from survey s where s.ticket_id = t.id and s.resident_id = $1
                        and strpos(chr(10) || s.comment || chr(10), chr(10) || e.note || chr(10)) > 0) as commented
                from %1$s f join ticket t on t.id = f.ticket_id join ticket_event e on e.ticket_id = t.id
                where f.resident_id = $1 and e.actor = 'neighbour' and e.type <> 'rate' and e.note <> ''
                order by e.id""".formatted(FOLLOWED), resident);
    }

    /**
     * A note in which the bot has passed on the answer of a volunteer or a car's owner. The history does not record who answered.
     *
     * @param volunteers all who were asked for the ticket
     * @param named whether the note names the resident and no other volunteer
     */
    public record RelayedNote(
            long id, long ticketId, long number, String note, Instant at, List<Long> volunteers, boolean named) {}

    /** Returns the relayed notes on the tickets for which a resident was asked to volunteer, and all those of a period after some times. */
    public Flux<RelayedNote> relayedNotesAround(ResidentId resident, List<Instant> times, Duration period) {
        return sql.query(
                RelayedNote.class,
                """
                select e.id, e.ticket_id, t.number, e.note, e.at, volunteers,
                    array(select resident_id from volunteer where resident_id = any(volunteers) and name <> ''
                        and strpos(e.note, name) > 0) = array[$1::bigint] as named
                from ticket_event e join ticket t on t.id = e.ticket_id,
                    lateral (select array(select resident_id from volunteer_assignment where ticket_number = t.number) as volunteers) asked
                where e.type = 'note' and e.actor = 'system' and e.private and e.cause is null and e.note <> ''
                    and ($1 = any(volunteers) or exists (select from unnest($2::bigint[]) since
                        where extract(epoch from e.at) - since between 0 and $3::bigint))
                order by e.id""",
                resident,
                times.stream().map(Instant::getEpochSecond).toList(),
                period.toSeconds());
    }

    /** Erases the words of an event, in the caller's transaction. */
    public Mono<Void> eraseNote(long event) {
        return allowErasing().then(sql.execute("update ticket_event set note = '' where id = $1", event));
    }

    @Override
    public Mono<Void> redact(Redaction redaction) {
        return allowErasing().then(sql.execute("""
                with events as (update ticket_event set note = redact(note, $1), place_text = redact(place_text, $1), tags = redact(tags, $1)
                        where ticket_id = any($2::bigint[]) and concat_ws(' ', note, place_text, tags) ~ $1),
                    referrals as (update ticket_referral set party = redact(party, $1), request = redact(request, $1), answer = redact(answer, $1)
                        where ticket_id = any($2::bigint[])),
                    tasks as (update ticket_task set title = redact(title, $1), office = redact(office, $1), result = redact(result, $1)
                        where ticket_id = any($2::bigint[])),
                    prices as (update ticket_price set quote_for = redact(quote_for, $1) where ticket_id = any($2::bigint[])),
                followers as (update ticket_follower set words = redact(words, $1) where ticket_id = any($2::bigint[])),
                surveys as (update survey set comment = redact(comment, $1) where ticket_id = any($2::bigint[])),
                    corrections as (update staff_correction set words = redact(words, $1) where ticket_id = any($2::bigint[])),
                    assignments as (update volunteer_assignment set title = redact(title, $1) where ticket_number = any($3::bigint[]))
                update ticket set summary = redact(summary, $1), words = redact(words, $1), gist = redact(gist, $1), place_text = redact(place_text, $1), tags = redact(tags, $1),
                    plate = redact(plate, $1), bay = redact(bay, $1), charger = redact(charger, $1), merged_parking = redact(merged_parking, $1)
                where id = any($2::bigint[]) and concat_ws(' ', summary, words, gist, place_text, tags, plate, bay, charger, merged_parking) ~ $1""", redaction.pattern(), redaction.tickets(), redaction.numbers()));
    }

    /** The history refuses any change without this. It lasts until the transaction ends. */
    private Mono<Void> allowErasing() {
        return sql.execute("select set_config('bandeng.erasing', 'on', true)");
    }
}
