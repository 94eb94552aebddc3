package org.bandeng.inbox;

import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.staff.Mentions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores private notes about a resident. They are never sent as messages. */
@Repository
@RequiredArgsConstructor
public class NoteRepository implements PersonalDataStore {

    private static final int MAX_NOTES = 100;

    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final ResidentRepository residents;
    private final Sql sql;
    private final Clock clock;

    /**
     * A private note.
     *
     * @param ticket the ticket that it is about; null if it is about the resident
     */
    public record Note(
            String id,
            String author,
            String content,
            @Nullable TicketNumber ticket,
            Instant at) {}

    /**
     * Returns the notes about a resident and those on the resident's visible tickets, the latest hundred.
     *
     * @param all false to leave out the notes about the resident that the reader neither wrote nor is mentioned in
     */
    public Flux<Note> of(ResidentId resident, TicketVisibility visibility, boolean all) {
        Flux<Row> own = sql.query(
                        Row.class,
                        "select id, staff_id, content, at from resident_note where resident_id = $1 order by at desc limit $2",
                        resident,
                        MAX_NOTES)
                .collectList()
                .flatMapIterable(rows -> rows)
                .filterWhen(row -> all ? Mono.just(true) : isFromOrTo(visibility.staff(), row));
        return staff.names()
                .flatMapMany(names -> own.map(row ->
                                new Note("r" + row.id, names.getOrDefault(row.staff, ""), row.content, null, row.at))
                        .concatWith(tickets.privateNotes(resident, visibility, MAX_NOTES)
                                .map(row -> new Note(
                                        "t" + row.id(),
                                        names.getOrDefault(row.staff(), ""),
                                        row.note(),
                                        row.number(),
                                        row.at()))))
                .sort(Comparator.comparing(Note::at).reversed())
                .take(MAX_NOTES);
    }

    private Mono<Boolean> isFromOrTo(@Nullable StaffId reader, Row note) {
        return note.staff.equals(reader) || !Mentions.containsMention(note.content)
                ? Mono.just(note.staff.equals(reader))
                : staff.withAccounts()
                        .collectList()
                        .map(colleagues -> Mentions.mentionedIn(note.content, colleagues).stream()
                                .anyMatch(mentioned -> mentioned.id().equals(reader)));
    }

    private record Row(long id, StaffId staff, String content, Instant at) {}

    /** Adds a note, unless the resident has been erased. */
    public Mono<Void> add(ResidentId resident, StaffId author, String content, List<StaffId> mentioned) {
        return residents
                .find(resident)
                .filter(found -> !found.isErased())
                .flatMap(found -> sql.execute(
                        "insert into resident_note (resident_id, staff_id, content, unread_by, at) values ($1, $2, $3, $4::bigint[], $5)",
                        resident,
                        author,
                        content,
                        mentioned,
                        clock.instant()));
    }

    public Mono<Void> markRead(ResidentId resident, StaffId reader) {
        return sql.execute(
                "update resident_note set unread_by = array_remove(unread_by, $2) where resident_id = $1 and $2 = any(unread_by)",
                resident,
                reader);
    }

    @Override
    public Mono<Void> erase(long resident) {
        return sql.executeEach(
                resident,
                "delete from resident_note where resident_id = $1",
                "delete from reply_draft where resident_id = $1");
    }

    @Override
    public Mono<Void> expire(Instant before) {
        return sql.execute("delete from resident_note where at < $1", before);
    }
}
