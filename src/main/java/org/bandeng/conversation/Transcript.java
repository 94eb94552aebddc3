package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Every message of every resident, in and out, in order. */
@Repository
public class Transcript {

    /** Pictures sent so shortly before a ticket was opened belong to it. */
    private static final Duration PICTURES_BEFORE_TICKET = Duration.ofHours(1);

    private final Sql sql;
    private final Clock clock;

    Transcript(Sql sql, Clock clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /**
     * One message as staff see it.
     *
     * @param author resident, bot, staff or system
     * @param kind text, menu, image, voice, video, position, event or unreadable
     * @param media our id of the picture, voice or video; null: there is none or it is not here yet
     * @param mediaStatus pending, stored or lost; empty: no media
     * @param delivery pending, sending, sent, held, failed or unconfirmed; empty for inbound messages
     * @param channel how it went out: passive, service, subscribe or template; empty: not yet, or inbound
     * @param problem why it is not sent; empty: nothing to say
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
            Instant at) {}

    /**
     * The resident's last messages, oldest first.
     *
     * @param work whether with what they are told as one of those who work here: it is about others' tickets
     */
    public Flux<Line> last(ResidentId resident, boolean work, int limit) {
        return sql.query(Line.class, """
                        select * from (
                            select m.id, m.direction = 'in' as inbound, m.author, m.staff_id, m.kind, m.content as text, m.media_id, m.created_at as at,
                                   coalesce(e.status, '') as media_status, coalesce(d.status, '') as delivery,
                                   coalesce(d.channel, '') as channel, coalesce(d.problem, '') as problem
                            from message m left join delivery d on d.message_id = m.id left join media e on e.id = m.media_id
                            where m.resident_id = $1 and m.kind <> 'report' and ($2 or m.notice not like 'work-%')
                              and m.kind <> 'sealed'
                              and not exists (
                                  select 1 from message q where q.id = m.reply_to and q.kind = 'sealed')
                            order by m.id desc limit $3) latest
                        order by id""", resident, work, limit);
    }

    /** What somebody votes, or says in confidence: their words are wiped out, and the answer to them is shown to nobody. */
    public Mono<Void> redact(long messageId) {
        return sql.execute("update message set kind = 'sealed', content = '' where id = $1", messageId);
    }

    /** Our ids of what was shown in a dialog, which come with commas between. */
    public static List<Long> media(String pictures) {
        return Stream.of(pictures.split(","))
                .filter(id -> id.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .toList();
    }

    /** What a resident who waits for a person has said since a person last wrote to them, the latest first. */
    public Flux<String> unanswered(ResidentId resident) {
        return sql.query(String.class, """
                        select m.content from message m join resident r on r.id = m.resident_id
                        where m.resident_id = $1 and m.direction = 'in' and m.kind in ('text', 'voice')
                          and m.created_at >= r.with_staff_since
                          and m.id > coalesce((select max(s.id) from message s where s.resident_id = $1 and s.author = 'staff' and s.media_id is null), 0)
                        order by m.id desc limit 10""", resident);
    }

    /**
     * A picture, voice or video of a ticket.
     *
     * @param id our id of it
     * @param kind image, voice or video
     * @param byResident whether the resident sent it
     */
    public record Medium(long id, String kind, boolean byResident, Instant at) {}

    /** The pictures, voices and videos that belong to a ticket and are here already. */
    public Flux<Medium> mediaOf(long ticket) {
        return sql.query(Medium.class, """
                        select e.id, e.kind, m.direction = 'in' as by_resident, m.created_at as at from message m join media e on e.id = m.media_id
                        where m.ticket_id = $1 and e.status = 'stored' order by m.id""", ticket);
    }

    /** Writes down what a resident added to a ticket on its page. */
    public Mono<Void> addFromPage(ResidentId resident, long ticket, String kind, String text, @Nullable Long media) {
        return sql.execute(
                """
                        insert into message (resident_id, direction, author, kind, content, media_id, ticket_id, created_at)
                        values (:resident, 'in', 'resident', :kind, :text, :media, :ticket, :now)""",
                new SqlParameters()
                        .with("resident", resident)
                        .with("kind", kind)
                        .with("text", text)
                        .with("media", media)
                        .with("ticket", ticket)
                        .with("now", clock.instant()));
    }

    /**
     * Keeps a body that could not be read.
     *
     * @param messageId the message that it stands for; null: it is not known from whom it is
     */
    Mono<Void> keepUnreadable(@Nullable Long messageId, String raw) {
        return sql.execute(
                "insert into unreadable (message_id, raw, received_at) values ($1, $2, $3)",
                messageId,
                raw.replace('\0', '\uFFFD'),
                clock.instant());
    }

    /** What was answered to the message with this key. */
    Mono<Reply> replyTo(String key) {
        return sql.queryFirst(Reply.class, """
                        select o.id as message_id, coalesce(o.content, '') as text from message i left join message o on o.reply_to = i.id
                        where i.dedup_key = $1 order by o.id limit 1""", key);
    }

    /** Puts the message and the pictures just before it to a ticket. */
    public Mono<Void> attach(ResidentId resident, long messageId, long ticket) {
        return sql.execute("""
                        update message set ticket_id = $1
                        where resident_id = $2 and ticket_id is null
                          and direction = 'in'
                          and (id = $3 or media_id is not null and kind <> 'sealed' and created_at > $4)""", ticket, resident, messageId, clock.instant().minus(PICTURES_BEFORE_TICKET));
    }

    /**
     * Puts pictures that somebody sent to a ticket, unless they belong to another already.
     *
     * @param media our ids of them
     * @return how many were put there
     */
    public Mono<Long> show(ResidentId resident, List<Long> media, long ticket) {
        return media.isEmpty() ? Mono.just(0L) : sql.update("""
                                update message set ticket_id = $1
                                where resident_id = $2 and direction = 'in' and media_id = any($3)
                                  and (ticket_id is null or ticket_id = $1)""", ticket, resident, media.toArray(Long[]::new));
    }

    /** When anybody wrote or did anything last; empty: nobody ever did. */
    public Mono<Instant> lastHeard() {
        return sql.queryFirst(
                Instant.class, "select created_at from message where direction = 'in' order by id desc limit 1");
    }

    /** The notifications about a ticket that were written to those who work on it: recipient and name of each. */
    public Flux<StaffNotification> notificationsToStaff(long ticket) {
        return sql.query(
                StaffNotification.class,
                "select resident_id, notice from message where ticket_id = $1 and direction = 'out' and notice like 'work-%'",
                ticket);
    }

    /** Whether a person has written to the resident since then. */
    Mono<Boolean> staffWroteSince(ResidentId resident, Instant since) {
        return sql.queryFirst(Boolean.class, """
                        select exists (select 1 from message where resident_id = $1 and author = 'staff'
                            and created_at >= $2)""", resident, since);
    }

    /** A notification that a member of the staff got in WeChat. */
    public record StaffNotification(ResidentId resident, String notice) {}
}
