package org.bandeng.notification;

import java.util.List;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitOfWork;
import org.bandeng.data.Write;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Tells what became of the notifications about tickets. */
@Repository
@RequiredArgsConstructor
public class TicketDeliveries {

    /** The fact that lists the ids of the tickets in a summary, one on each line. */
    public static final String SUMMARIZED = "ticket.ids";

    private static final Write<Outdated> CANCEL = Write.change(Outdated.class, """
            update delivery d set status = 'failed', problem = '%s'
            from given join message m on m.ticket_id = ticket and m.notice = any(notices)
            where d.message_id = m.id and d.status = any(statuses)""".formatted(Outbox.OUTDATED));

    private final Sql sql;

    /** How far a notification has come. */
    public enum Progress {
        /** No attempt has ended yet. */
        QUEUED,
        /** An attempt failed or has no known result; it may still arrive. */
        DELAYED,
        /** It will not go out unless somebody acts. */
        UNDELIVERABLE,
        SENT
    }

    /**
     * One notification.
     *
     * @param eventId the ticket event that it announces, if any
     */
    public record Entry(
            long ticketId, @Nullable Long eventId, ResidentId residentId, String notice, Progress progress) {}

    /** Returns the notifications with these names about these tickets. */
    public Flux<Entry> find(List<Long> tickets, List<String> notices) {
        return sql.query(Entry.class, """
                select m.ticket_id, m.event_id, m.resident_id, m.notice,
                    case when d.status = 'sent' then 'sent' when d.status in ('held', 'failed') then 'undeliverable'
                        when d.status = 'unconfirmed' or d.problem is not null then 'delayed' else 'queued' end as progress
                from message m join delivery d on d.message_id = m.id
                where m.ticket_id = any($1::bigint[]) and m.notice = any($2::text[])""", tickets, notices);
    }

    /** Returns whether the latest summary that has a ticket failed to reach its reader; empty if there is none. */
    public Mono<Boolean> hasMissedSummary(ResidentId reader, long ticket, String notice) {
        return sql.queryFirst(Boolean.class, """
                select d.status <> 'sent' and (d.status in ('held', 'failed', 'unconfirmed') or d.problem is not null)
                from message m join delivery d on d.message_id = m.id
                where m.resident_id = $1 and m.notice = $2 and $3 = any(string_to_array(m.facts ->> $4::text, chr(10)))
                order by m.id desc limit 1""", reader, notice, String.valueOf(ticket), SUMMARIZED);
    }

    /** Like {@link #find}, for a ticket that the caller has just opened. Its notifications may not be stored yet. */
    public Flux<Entry> findOfNew(long ticket, List<String> notices) {
        return UnitOfWork.waiting(Outbox.PUT)
                .map(rows -> Flux.fromIterable(rows)
                        .filter(row -> Objects.equals(row.ticket(), ticket) && notices.contains(row.notice()))
                        .map(row -> new Entry(ticket, null, row.resident(), row.notice(), Progress.QUEUED)))
                .defaultIfEmpty(find(List.of(ticket), notices))
                .flatMapMany(entries -> entries);
    }

    /** Like {@link #cancel}, for notifications that wait for their recipient's next contact. */
    public Mono<Void> cancelHeld(long ticket, List<String> notices) {
        return cancel(ticket, notices, List.of("held"));
    }

    /** Stops the unsent notifications with these names, because what they say is no longer true. */
    public Mono<Void> cancel(long ticket, List<String> notices) {
        return cancel(ticket, notices, List.of("pending", "held"));
    }

    /** Like {@link #cancel}, for the notifications of one reader. */
    public Mono<Void> cancelFor(ResidentId reader, long ticket, List<String> notices) {
        return sql.execute("""
                update delivery d set status = 'failed', problem = $4 from message m
                where d.message_id = m.id and m.resident_id = $1 and m.ticket_id = $2 and m.notice = any($3::text[])
                    and d.status in ('pending', 'held')""", reader, ticket, notices, Outbox.OUTDATED);
    }

    private Mono<Void> cancel(long ticket, List<String> notices, List<String> statuses) {
        return sql.write(CANCEL, new Outdated(ticket, notices, statuses));
    }

    private record Outdated(long ticket, List<String> notices, List<String> statuses) {}
}
