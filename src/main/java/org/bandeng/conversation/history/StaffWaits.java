package org.bandeng.conversation.history;

import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitOfWork;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Reads who waits for an answer from staff. The queue uses the same SQL, so the bot and the inbox agree. */
@Repository
@RequiredArgsConstructor
public class StaffWaits {

    /**
     * Joins a resident {@code r} with the staff's latest {@code reply} since the handover, and with the resident's {@code next} message
     * that says more than thanks.
     */
    public static final String REPLY_AND_NEXT = """
            left join lateral (select * from message where resident_id = r.id and author = 'staff' and media_id is null order by id desc limit 1) reply on reply.created_at >= r.with_staff_since
            left join lateral (select id, created_at from message where resident_id = r.id and id > reply.id and direction = 'in'
                and kind not in ('event', 'report', 'sealed') and content !~ '^(好的?|嗯|谢谢|多谢|收到|知道|辛苦|[您你了啦，。！ ])+$' order by resident_id, id limit 1) next on true
            """;

    /** Follows a select list, and finds the requests for a person that came after that reply. */
    public static final String OPEN_REQUESTS = """
            from dialog_turn where resident_id = r.id and 'HandOver' = any(actions)
                and at >= coalesce(reply.created_at, r.with_staff_since)""";

    private final Sql sql;

    /**
     * A wait for staff.
     *
     * @param requestedAt the latest unanswered request for a person; null if the words reached staff in another way
     * @param repliedBy the colleague who had replied before it began; null if nobody had
     * @param ticketId the ticket of the text that began it; null if there is none
     */
    public record Wait(
            Instant since,
            @Nullable Instant requestedAt,
            @Nullable StaffId repliedBy,
            @Nullable Long ticketId) {

        public boolean isRequest() {
            return requestedAt != null;
        }

        public boolean isInTalkWith(@Nullable StaffId colleague) {
            return repliedBy != null && repliedBy.equals(colleague);
        }
    }

    /** Returns empty unless the resident waits. */
    public Mono<Wait> find(ResidentId resident) {
        return findBefore(resident, 0);
    }

    /** Returns empty unless the resident was waiting before they sent this message. */
    public Mono<Wait> findBefore(ResidentId resident, long messageId) {
        return UnitOfWork.withoutFlush(
                sql.queryFirst(Wait.class, """
                select coalesce(next.created_at, r.with_staff_since) as since, (select max(at) %s) as requested_at, reply.staff_id as replied_by,
                    (select case when kind = 'text' then ticket_id end from message where resident_id = r.id and direction = 'in'
                        and created_at <= coalesce(next.created_at, r.with_staff_since) order by id desc limit 1) as ticket_id
                from resident r %s
                where r.id = $1 and r.with_staff_since is not null and (reply.id is null or next.id <> $2)""".formatted(OPEN_REQUESTS, REPLY_AND_NEXT), resident, messageId));
    }

    /** Returns the colleague who has replied last since the handover; empty if nobody has, or if the bot has the conversation. */
    public Mono<StaffId> lastReplier(ResidentId resident) {
        return sql.queryFirst(
                StaffId.class,
                "select reply.staff_id from resident r " + REPLY_AND_NEXT
                        + "where r.id = $1 and reply.staff_id is not null",
                resident);
    }
}
