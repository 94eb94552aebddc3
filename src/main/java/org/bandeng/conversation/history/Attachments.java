package org.bandeng.conversation.history;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.data.Write;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The messages, pictures, voices and videos that belong to a ticket. */
@Repository
@RequiredArgsConstructor
public class Attachments {

    /** Marks a row that only ties a picture of the problem to a ticket. It is no part of the conversation. */
    static final String REPORT_PICTURE = "report-picture";

    /** Pictures sent within this time before a ticket is opened are attached to it. */
    private static final Duration PICTURES_BEFORE_TICKET = Duration.ofHours(1);

    private static final Write<Attached> ATTACH = Write.change(Attached.class, """
            update message set ticket_id = ticket from given
            where resident_id = resident and ticket_id is null and direction = 'in'
              and (id = given.message or media_id is not null and kind <> 'sealed' and created_at > media_since)""");

    private final Sql sql;
    private final Clock clock;

    /** Parses the comma-separated media ids that a dialog has collected. */
    public static List<Long> parseMediaIds(String pictures) {
        return Stream.of(pictures.split(","))
                .filter(id -> id.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .toList();
    }

    /**
     * A picture, voice or video of a ticket.
     *
     * @param id our id of it
     * @param kind image, voice or video
     * @param byResident whether it is the reporter's
     */
    public record Attachment(long id, String kind, boolean byResident, Instant at) {}

    /** Returns a ticket's pictures, voice messages and videos that have been downloaded. */
    public Flux<Attachment> mediaOf(long ticket) {
        return sentFor(ticket).map(Sent::attachment);
    }

    /** An attachment, and the resident whose conversation it is in. */
    public record Sent(ResidentId resident, Attachment attachment) {}

    /** Like {@link #mediaOf}, with the conversation of each. */
    public Flux<Sent> sentFor(long ticket) {
        return sql.query(Sent.class, """
                select m.resident_id, e.id, e.kind, m.direction = 'in' or m.notice = $2 as by_resident, m.created_at as at
                from message m join media e on e.id = m.media_id
                where m.ticket_id = $1 and e.status = 'stored' order by m.id""", ticket, REPORT_PICTURE);
    }

    /** Moves what a resident has sent about one ticket to another. */
    public Mono<Void> move(ResidentId resident, long from, long to) {
        return sql.execute(
                "update message set ticket_id = $3 where resident_id = $1 and ticket_id = $2 and direction = 'in'",
                resident,
                from,
                to);
    }

    /**
     * The origin of a picture or video.
     *
     * @param resident whose conversation it is in
     * @param author {@code resident} if they sent it, {@code staff} if it was sent to them from the inbox
     */
    public record PictureSource(ResidentId resident, String author, Instant at) {}

    /** Returns the origins of a ticket's pictures and videos, including those that are still being downloaded. */
    public Flux<PictureSource> pictureSources(long ticket) {
        return sql.query(PictureSource.class, """
                select m.resident_id, m.author, m.created_at as at from message m join media e on e.id = m.media_id
                where m.ticket_id = $1 and e.kind in ('image', 'video') and e.status <> 'lost'""", ticket);
    }

    /** Returns the latest picture that somebody else sent for a ticket and the recipient has not been sent yet. */
    public Mono<Long> latestUnseenPicture(ResidentId recipient, long ticket) {
        return sql.queryFirst(Long.class, """
                select e.id from message m join media e on e.id = m.media_id
                where m.ticket_id = $1 and (m.direction = 'in' or m.notice = $3) and m.resident_id <> $2
                  and e.kind = 'image' and e.status = 'stored'
                  and not exists (select 1 from message shown where shown.resident_id = $2 and shown.media_id = e.id)
                order by m.id desc limit 1""", ticket, recipient, REPORT_PICTURE);
    }

    /** Stores a photo of the work with a ticket. It is not pushed, because WeChat's quota is kept for the result. */
    public Mono<Void> addWorkPhoto(ResidentId reporter, long ticket, StaffId staff, long media) {
        return sql.execute("""
                insert into message (resident_id, direction, author, staff_id, kind, content, media_id, ticket_id, created_at)
                values ($1, 'out', 'staff', $2, 'image', '', $3, $4, $5)""", reporter, staff, media, ticket, clock.instant());
    }

    /** Stores a photo of the problem that staff have entered with a report. */
    public Mono<Void> addReportPicture(ResidentId reporter, long ticket, long media) {
        return sql.execute("""
                insert into message (resident_id, direction, author, kind, content, notice, media_id, ticket_id, created_at)
                values ($1, 'out', 'system', 'image', '', $2, $3, $4, $5)""", reporter, REPORT_PICTURE, media, ticket, clock.instant());
    }

    /** Gives another ticket the pictures and videos with which a resident has reported one. */
    public Mono<Void> copyReportPictures(ResidentId reporter, long from, long to) {
        return sql.execute("""
                insert into message (resident_id, direction, author, kind, content, notice, media_id, ticket_id, created_at)
                select resident_id, 'out', 'system', kind, '', $2, media_id, $4, created_at from message
                where resident_id = $1 and ticket_id = $3 and (direction = 'in' or notice = $2) and kind in ('image', 'video') and media_id is not null
                order by id""", reporter, REPORT_PICTURE, from, to);
    }

    /** Stores a message that a resident added on the ticket's page. */
    public Mono<Void> addFromPage(ResidentId resident, long ticket, String kind, String text, @Nullable Long media) {
        return sql.execute("""
                        insert into message (resident_id, direction, author, kind, content, media_id, ticket_id, created_at)
                        values ($1, 'in', 'resident', $2, $3, $4, $5, $6)""", resident, kind, text, media, ticket, clock.instant());
    }

    /** Attaches a message and the resident's recent media to a ticket. */
    public Mono<Void> attach(ResidentId resident, long messageId, long ticket) {
        return sql.write(
                ATTACH,
                new Attached(resident, messageId, ticket, clock.instant().minus(PICTURES_BEFORE_TICKET)));
    }

    private record Attached(ResidentId resident, long message, long ticket, Instant mediaSince) {}

    /**
     * Moves pictures from a resident's earlier tickets to the new one that they show. The report must be the next thing that the
     * resident said, within minutes, and nearer in time than anything said about the earlier ticket. What answers staff stays.
     *
     * @param words the words that the report began with
     * @return the number of moved pictures and videos
     */
    public Mono<Long> movePicturesToReport(ResidentId resident, List<Long> earlierTickets, String words, long ticket) {
        return sql.update("""
                with recent as (
                    select * from (select * from message where resident_id = $1 order by resident_id desc, id desc limit 50) latest
                    where author in ('resident', 'staff') and created_at > $5::timestamptz - interval '1 day'),
                said as (select * from recent where kind in ('text', 'voice'))
                update message set ticket_id = $4 where id in (
                    select picture.id from recent picture
                    cross join lateral (select * from said where id > picture.id order by id limit 1) report
                    left join lateral (select * from said where id < picture.id order by id desc limit 1) previous on true
                    where picture.author = 'resident' and picture.kind in ('image', 'video') and picture.ticket_id = any($2::bigint[])
                        and picture.created_at > $5::timestamptz - interval '1 hour'
                        and report.author = 'resident' and (report.ticket_id = $4 or report.ticket_id is null and strpos(report.content, $3) > 0)
                        and report.created_at - picture.created_at <= interval '3 minutes'
                        and (previous.id is null or previous.author = 'resident' and picture.created_at - previous.created_at
                            > greatest(interval '2 minutes', report.created_at - picture.created_at)))""", resident, earlierTickets, words, ticket, clock.instant());
    }

    /**
     * Attaches a resident's pictures to a ticket, unless they belong to another ticket.
     *
     * @param media our ids of the pictures
     * @return the number of attached pictures
     */
    public Mono<Long> attachMedia(ResidentId resident, List<Long> media, long ticket) {
        return media.isEmpty() ? Mono.just(0L) : sql.update("""
                                update message set ticket_id = $1
                                where resident_id = $2 and direction = 'in' and media_id = any($3)
                                  and (ticket_id is null or ticket_id = $1)""", ticket, resident, media.toArray(Long[]::new));
    }
}
