package org.bandeng.conversation.history;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitOfWork;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.notification.Outbox;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The ordered record of all inbound and outbound messages. */
@Repository
@RequiredArgsConstructor
public class Transcript {

    private final Sql sql;
    private final Clock clock;

    /**
     * A message as staff see it.
     *
     * @param author resident, bot, staff or system
     * @param kind text, menu, image, voice, video, position, event or unreadable
     * @param media our id of the picture, voice or video; null if there is none yet
     * @param mediaStatus pending, stored or lost; empty without media
     * @param delivery pending, sending, sent, held, failed or unconfirmed; empty for inbound messages
     * @param channel passive, service, subscribe or template; empty for inbound or unsent messages
     * @param problem why it was not sent; empty if there is no problem
     * @param card the fields of the template that WeChat has or may have taken for it, one on each line; empty if none is recorded
     * @param correctedBy the name of who last changed the transcript of a voice message; empty if nobody did
     * @param original the transcript before the first change, or the fixed words of a reply that a language model has reworded
     */
    public record Line(
            long id,
            boolean inbound,
            String author,
            @Nullable StaffId staff,
            String kind,
            String text,
            @Nullable Long media,
            String mediaStatus,
            String delivery,
            String channel,
            String problem,
            String card,
            String correctedBy,
            String original,
            Instant at) {}

    /**
     * Returns the resident's latest messages, oldest first.
     *
     * @param work whether to include their assignee notifications, which concern other people's tickets
     */
    public Flux<Line> latestMessages(ResidentId resident, boolean work, int limit) {
        return sql.query(Line.class, """
                        select * from (
                            select m.id, m.direction = 'in' as inbound, m.author, m.staff_id, m.kind, m.content as text, m.media_id, m.created_at as at,
                                   coalesce(e.status, '') as media_status, case when d.status = 'failed' and d.problem = $4 then 'outdated'
                                       else coalesce(d.status, case when m.reply_to is null then '' else 'sent' end) end as delivery,
                                   coalesce(d.channel, case when m.reply_to is not null and d.status is null then 'passive' else '' end) as channel, coalesce(d.problem, '') as problem,
                                   coalesce(m.facts ->> 'card', '') as card,
                                   coalesce((select name from staff where id = m.corrected_by), '') as corrected_by, coalesce(m.original_content, '') as original
                            from message m left join delivery d on d.message_id = m.id left join media e on e.id = m.media_id
                            where m.resident_id = $1 and m.kind <> 'report' and ($2 or m.notice not like 'work-%')
                              and m.kind <> 'sealed' and m.notice <> $5
                              and not exists (
                                  select 1 from message q where q.id = m.reply_to and q.kind = 'sealed')
                            order by m.id desc limit $3) latest
                        order by id""", resident, work, limit, Outbox.OUTDATED, Attachments.REPORT_PICTURE);
    }

    /**
     * A message with everything that tells what it is about.
     *
     * @param author resident, bot, staff or system
     * @param ticketId the ticket that it is attached to, or null
     * @param replyTo the inbound message that it answers, or null
     * @param continuesDialog whether a dialog was waiting for it
     * @param leavesDialog whether a dialog was unfinished after it: waiting, paused or cancelled
     * @param inTalk whether staff had the conversation, and it did not ask for somebody else
     */
    public record LinkedMessage(
            long id,
            String author,
            @Nullable StaffId staff,
            String kind,
            String text,
            @Nullable Long ticketId,
            @Nullable Long replyTo,
            boolean continuesDialog,
            boolean leavesDialog,
            boolean inTalk,
            Instant at) {}

    /** Returns the resident's latest messages, oldest first. Transcripts are uncorrected, so that a correction changes nobody's access. */
    public Flux<LinkedMessage> linkedMessages(ResidentId resident, int limit) {
        return sql.query(LinkedMessage.class, """
                select m.id, m.author, m.staff_id, m.kind, coalesce(m.original_content, m.content) as text, m.ticket_id, m.reply_to, m.created_at as at,
                    coalesce(not turn.first, false) as continues_dialog,
                    coalesce(turn.ending in ('', 'paused', 'cancelled'), false) as leaves_dialog,
                    coalesce(m.interpretation like '%"withStaff":true%', false)
                        and not exists (select from dialog_turn where message_id = m.id and 'HandOver' = any(actions)) as in_talk
                from (select * from message where resident_id = $1 and kind <> 'report' order by id desc limit $2) m
                    left join lateral (select first, ending from dialog_turn where message_id = m.id order by id limit 1) turn on true
                order by m.id""", resident, limit);
    }

    private record Typed(long id, String text) {}

    /** Returns what staff have typed in their latest messages to a resident, without the signature, by message id. */
    public Mono<Map<Long, String>> typedByStaff(ResidentId resident, int limit) {
        return sql.query(Typed.class, """
                        select id, coalesce(facts ->> 'text', content) as text from message
                        where resident_id = $1 and author = 'staff' and kind = 'text' order by id desc limit $2""", resident, limit).collectMap(Typed::id, Typed::text);
    }

    /** Returns what staff have last written to the resident about each of these tickets, by the ticket's id. */
    public Mono<Map<Long, String>> lastTypedOn(List<Long> tickets) {
        return sql.query(Typed.class, """
                        select distinct on (ticket_id) ticket_id as id, coalesce(facts ->> 'text', content) as text from message
                        where ticket_id = any($1::bigint[]) and author = 'staff' and kind = 'text'
                        order by ticket_id, message.id desc""", tickets).collectMap(Typed::id, Typed::text);
    }

    /** The message that brought a picture, voice or video, and its ticket or null. */
    public record MediaMessage(long id, @Nullable Long ticketId) {}

    /** Finds the messages with a medium in its owner's conversation; empty if it was uploaded elsewhere. */
    public Flux<MediaMessage> messagesWith(ResidentId owner, long media) {
        return sql.query(
                MediaMessage.class,
                "select id, ticket_id from message where resident_id = $1 and media_id = $2 order by id",
                owner,
                media);
    }

    /** Erases the text of a vote or confidential message, and hides the reply to it. */
    public Mono<Void> redact(long messageId) {
        return sql.execute("update message set kind = 'sealed', content = '' where id = $1", messageId);
    }

    /** Returns the resident's latest earlier message that says exactly this, among their last few. */
    public Mono<Long> findRecent(ResidentId resident, long before, String words) {
        return sql.queryFirst(Long.class, """
                select id from (
                    select id, content from message where resident_id = $1 and direction = 'in' and id < $2 order by id desc limit 5) recent
                where content = $3 and content <> '' order by id desc limit 1""", resident, before, words);
    }

    /** Erases the text of the reply to a message. */
    public Mono<Void> eraseReplyTo(long messageId) {
        return sql.execute("update message set content = '', original_content = null where reply_to = $1", messageId);
    }

    /** Replaces a reply that has not been sent by a language model's wording, and keeps the fixed words for staff. */
    public Mono<Void> reword(long messageId, String text) {
        return sql.execute(
                "update message set original_content = content, content = $2, ai_made = true where id = $1",
                messageId,
                text);
    }

    /** Replaces the transcript of a resident's voice message, and keeps the first one. Returns false for any other message. */
    public Mono<Boolean> correctVoice(ResidentId resident, long messageId, String words, StaffId staff) {
        return sql.update("""
                update message set original_content = coalesce(original_content, content), content = $3, corrected_by = $4
                where id = $2 and resident_id = $1 and kind = 'voice' and direction = 'in'""", resident, messageId, words, staff).map(rows -> rows > 0);
    }

    /** Returns up to ten messages that a resident waiting for staff has sent since the last staff message, latest first. */
    public Flux<String> unanswered(ResidentId resident) {
        return sql.query(String.class, """
                        select m.content from message m join resident r on r.id = m.resident_id
                        where m.resident_id = $1 and m.direction = 'in' and m.kind in ('text', 'voice')
                          and m.created_at >= r.with_staff_since
                          and m.id > coalesce((select max(s.id) from message s where s.resident_id = $1 and s.author = 'staff' and s.media_id is null), 0)
                        order by m.id desc limit 10""", resident);
    }

    /** Returns whether the bot has passed on words of the resident that fit nothing, and staff have not written since. */
    public Mono<Boolean> hasUnreadWords(ResidentId resident) {
        return sql.queryFirst(Boolean.class, """
                select exists (select 1 from message where resident_id = $1 and interpretation like '%"unknown-words"%'
                    and id > (select done_until from resident where id = $1)
                    and id > coalesce((select max(id) from message where resident_id = $1 and author = 'staff'), 0))""", resident);
    }

    /** A resident's message that staff have neither answered nor marked as done. */
    public record Unread(long id, String kind, String text) {}

    /** Returns the latest such messages, oldest first. They reach back to half an hour before the handover, or else a day. */
    public Flux<Unread> unread(ResidentId resident, int limit) {
        return sql.query(Unread.class, """
                select * from (
                    select m.id, m.kind, m.content as text from message m join resident r on r.id = m.resident_id
                    where r.id = $1 and m.direction = 'in' and m.kind not in ('event', 'report', 'sealed') and m.id > r.done_until
                        and m.created_at >= coalesce(r.with_staff_since - interval '30 minutes', $3::timestamptz - interval '1 day')
                        and m.id > coalesce((select max(id) from message where resident_id = $1 and author = 'staff' and media_id is null), 0)
                    order by m.id desc limit $2) latest
                order by id""", resident, limit, clock.instant());
    }

    /** Returns the id of the resident's last message that staff can read; 0 if there is none. */
    public Mono<Long> lastInbound(ResidentId resident) {
        return sql.queryFirst(Long.class, """
                select id from message where resident_id = $1 and direction = 'in' and kind not in ('event', 'report', 'sealed')
                order by resident_id desc, id desc limit 1""", resident).defaultIfEmpty(0L);
    }

    /** Returns whether a resident's picture, voice or video belongs to a redacted message. */
    public Mono<Boolean> isConfidential(ResidentId resident, long media) {
        return sql.queryFirst(
                Boolean.class,
                "select exists (select 1 from message where resident_id = $1 and media_id = $2 and kind = 'sealed')",
                resident,
                media);
    }

    /**
     * Stores a body that could not be parsed.
     *
     * @param messageId its message in the transcript; null if the sender is unknown
     */
    public Mono<Void> storeUnreadable(@Nullable Long messageId, String raw) {
        return sql.execute(
                "insert into unreadable (message_id, raw, received_at) values ($1, $2, $3)",
                messageId,
                raw,
                clock.instant());
    }

    /** Returns whether the resident's latest picture or video is a video. */
    public Mono<Boolean> sentVideoLast(ResidentId resident) {
        return sql.queryFirst(Boolean.class, """
                select kind = 'video' from message where resident_id = $1 and direction = 'in' and kind in ('image', 'video')
                order by resident_id desc, id desc limit 1""", resident).defaultIfEmpty(false);
    }

    /** Returns the time of the oldest stored message; empty if there is none. */
    public Mono<Instant> oldestMessageTime() {
        return sql.queryFirst(Instant.class, "select created_at from message order by id limit 1");
    }

    /** Returns the time of the latest inbound message or event; empty if there is none. */
    public Mono<Instant> lastInboundAt() {
        return sql.queryFirst(
                Instant.class, "select created_at from message where direction = 'in' order by id desc limit 1");
    }

    /**
     * Returns whether the next text can answer a confirmation. After a message from staff or a notification, 是 may answer that
     * one, even if it was written earlier and held. Only a yes to danger still counts then, because a false alarm does less harm.
     * Held announcements do not end the question about moving away: 我搬走了 itself releases them, often after a long silence. Nor do pushes and photos end a question about a job, because assignees get and send many.
     */
    public Mono<Boolean> isAnswerable(ResidentId resident, Confirmation asked) {
        return sql.queryFirst(
                Boolean.class,
                """
                        select q.created_at > $3 and ($4 or not exists (
                            select 1 from message m left join delivery d on d.message_id = m.id
                            where m.resident_id = $1 and m.direction = 'out' and m.reply_to is distinct from $2
                          and not ($6 and (m.author = 'system' and m.question is null and m.notice not like '%%appointment-proposed'
                                           or exists (select from message p where p.id = m.reply_to and p.kind = 'image')))
                                and (m.id > $2 or not ($5 and m.author = 'system' and m.question is null and m.ticket_id is null)
                                    and (d.status = 'sending' or %s and %s >= q.created_at))))
                        from message q where q.id = $2""".formatted(Outbox.ARRIVED, Outbox.ARRIVED_AT),
                resident,
                asked.messageId(),
                clock.instant().minus(asked.life()),
                asked.kind() == Confirmation.Kind.DANGER,
                asked.kind() == Confirmation.Kind.MOVE_AWAY,
                asked.kind() == Confirmation.Kind.WORK);
    }

    /** Returns the first texts that a resident has sent since a time, in the chat or on a page. */
    public Flux<String> textsSince(ResidentId resident, Instant since, int limit) {
        return sql.query(String.class, """
                select content from message where resident_id = $1 and direction = 'in' and created_at >= $2 and content <> ''
                order by id limit $3""", resident, since, limit);
    }

    /** Returns whether the resident has sent another voice message without a transcription since the given time. */
    public Mono<Boolean> hasOtherVoiceSince(ResidentId resident, long messageId, Instant since) {
        return sql.queryFirst(Boolean.class, """
                        select exists (select 1 from message where resident_id = $1 and id <> $2 and kind = 'voice' and coalesce(original_content, content) = ''
                            and direction = 'in' and created_at >= $3)""", resident, messageId, since);
    }

    /** Returns whether the resident has said anything but this message after the given time. */
    public Mono<Boolean> saidMoreAfter(ResidentId resident, long messageId, Instant time) {
        return sql.queryFirst(Boolean.class, """
                select exists (select 1 from message where resident_id = $1 and id <> $2 and direction = 'in' and kind in ('text', 'voice') and created_at > $3)""", resident, messageId, time);
    }

    /** Returns whether staff have written to the resident since the given time. */
    public Mono<Boolean> staffWroteSince(ResidentId resident, Instant since) {
        return UnitOfWork.withoutFlush(sql.queryFirst(Boolean.class, """
                select exists (select 1 from message where resident_id = $1 and author = 'staff' and created_at >= $2)""", resident, since));
    }

    /** Returns what staff have last written to the resident; empty if they have not since the given time. */
    public Mono<String> lastStaffText(ResidentId resident, Instant since) {
        return UnitOfWork.withoutFlush(sql.queryFirst(String.class, """
                select coalesce(facts ->> 'text', content) from message
                where resident_id = $1 and author = 'staff' and created_at >= $2 order by id desc limit 1""", resident, since));
    }
}
