package org.bandeng.inbox;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketVisibility;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores private notes about a resident. They are never sent as messages. */
@Repository
@RequiredArgsConstructor
public class NoteRepository implements PersonalDataStore {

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

    /** Returns the notes about a resident and those on the resident's visible tickets, the latest hundred. */
    public Flux<Note> of(ResidentId resident, TicketVisibility visibility) {
        return sql.query(
                Note.class,
                """
                select n.*, s.name as author from (
                    select 'r' || id as id, staff_id, content, null as ticket, at from resident_note where resident_id = $1
                    union all select 't' || e.id, e.staff_id, e.note, t.number, e.at from ticket t join ticket_event e on e.ticket_id = t.id
                        where t.resident_id = $1 and e.type = 'note' and e.private and ($2 or t.place_id = any($3) or t.assignee_id = $4)) n
                join staff s on s.id = n.staff_id order by at desc limit 100""",
                resident,
                visibility.scope().isEverywhere(),
                visibility.scope().ids(),
                visibility.staff());
    }

    public Mono<Void> add(ResidentId resident, StaffId author, String content, List<StaffId> mentioned) {
        return sql.execute(
                "insert into resident_note (resident_id, staff_id, content, unread_by, at) select id, $2, $3, $4::bigint[], $5 from resident where id = $1 and erased_at is null",
                resident,
                author,
                content,
                mentioned,
                clock.instant());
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
