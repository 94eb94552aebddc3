package org.bandeng.notification;

import java.time.Instant;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Tells who was sent which notice, and what became of it. */
@Repository
@RequiredArgsConstructor
public class NoticeHistory {

    private final Sql sql;

    /**
     * What became of a notice.
     *
     * @param status pending, sending, sent, held, failed or unconfirmed
     */
    public record NoticeDelivery(String status, String problem, Instant at) {}

    /** Returns what became of the latest notice of that name to any of the residents; empty if there was none. */
    public Mono<NoticeDelivery> lastDelivery(String notice, List<ResidentId> residents) {
        return sql.queryFirst(NoticeDelivery.class, """
                select d.status, coalesce(d.problem, '') as problem, m.created_at as at from message m join delivery d on d.message_id = m.id
                where m.resident_id = any($2::bigint[]) and m.notice = $1 order by m.id desc limit 1""", notice, residents);
    }

    /** Returns when a resident was written the notice of that name. */
    public Flux<Instant> timesOf(String notice, ResidentId recipient) {
        return sql.query(
                Instant.class,
                "select created_at from message where notice = $1 and resident_id = $2",
                notice,
                recipient);
    }

    /** Returns who was written the notice in a period, if the given words repeat its fact {@code text}. */
    public Flux<Long> recipientsOf(String notice, String words, Instant from, Instant until) {
        return sql.query(Long.class, """
                select distinct resident_id from message
                where notice = $1 and strpos($2, facts ->> 'text') > 0 and created_at between $3 and $4""", notice, words, from, until);
    }

    /** Returns the recipient and name of each assignee notification about a ticket. */
    public Flux<StaffNotification> notificationsToStaff(long ticket) {
        return sql.query(
                StaffNotification.class,
                "select resident_id, notice from message where ticket_id = $1 and direction = 'out' and notice like 'work-%'",
                ticket);
    }

    /** Returns whether a notice about a ticket was sent, or waits to be sent, as its whole text and not as a template. */
    public Mono<Boolean> hasTextOf(ResidentId recipient, long ticket, String notice) {
        return sql.queryFirst(Boolean.class, """
                select exists (select 1 from message m join delivery d on d.message_id = m.id
                    where m.ticket_id = $1 and m.resident_id = $2 and m.notice = $3
                      and d.status <> 'failed' and coalesce(d.channel, 'service') in ('service', 'passive', 'wecom'))""", ticket, recipient, notice);
    }

    /**
     * Stores the fields of the card that was sent instead of a message, one on each line. They are stored in the message's facts, so
     * erasing the message erases them too.
     */
    public Mono<Void> recordCard(long messageId, String fields) {
        return sql.execute(
                "update message set facts = facts || jsonb_build_object('card', $2::text) where id = $1 and content <> ''",
                messageId,
                fields);
    }

    /** A notification that a member of the staff got in WeChat. */
    public record StaffNotification(ResidentId resident, String notice) {}
}
