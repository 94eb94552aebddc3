package org.bandeng.conversation;

import java.time.Clock;
import java.time.Instant;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.InboundMessage.Content;
import org.bandeng.data.Sql;
import org.bandeng.data.SqlParameters;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.notification.Outbox;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/**
 * Writes down what residents send, together with what it changes for them: that they follow, and for how long they may be
 * written to, in the transaction of their turn.
 */
@Repository
class InboundMessageWriter {

    /** What the resident {@code sender} was told of, as {@link Subjects} has it. */
    static final String SUBJECTS = """
            exists (select 1 from ticket where resident_id = sender.id)
                or exists (select 1 from ticket_follower where resident_id = sender.id) as tickets,
            (select coalesce(max(question_until), 'epoch') from message where resident_id = sender.id and question_until is not null) as question_until""";

    private static final String ARRIVE = """
            with sender as (%s returning *),
            medium as (
                insert into media (resident_id, kind, media_id, status, due_at, created_at)
                select id, :kind, :mediaId, 'pending', :now, :now from sender where :mediaId <> '' returning id),
            written as (
                insert into message (resident_id, direction, author, kind, content, media_id, dedup_key, created_at)
                select id, 'in', 'resident', :kind, :content, (select id from medium), :key, :now from sender
                on conflict (dedup_key) do nothing returning id),
            opened as (%s)
            select %s, (select id from written) as message_id, (select id from medium) as media,
                exists (select 1 from delivery where resident_id = sender.id and %s) as held, %s
            from sender""".formatted(
                    ResidentRepository.TAKE_TURN,
                    MessageQuota.OPEN_WINDOW.formatted(
                            "select id, :interaction, :until, :remaining from sender where :remaining > 0"),
                    ResidentRepository.COLUMNS,
                    Outbox.HELD,
                    SUBJECTS);

    private final Sql sql;
    private final Outbox outbox;
    private final Clock clock;

    InboundMessageWriter(Sql sql, Outbox outbox, Clock clock) {
        this.sql = sql;
        this.outbox = outbox;
        this.clock = clock;
    }

    /**
     * A message that was written down.
     *
     * @param messageId in the transcript; null: this very message was written down before
     * @param media our id of its picture, voice or video; null: it has none
     * @param subjects what else than something new it can be about
     */
    record Arrival(
            Resident resident,
            @Nullable Long messageId,
            @Nullable Long media,
            Subjects subjects) {}

    /**
     * What a resident was told of, so that their words can be about it.
     *
     * @param tickets whether any ticket concerns them
     * @param questionUntil until when a question of a feature can be answered
     */
    public record Subjects(boolean tickets, Instant questionUntil) {

        /** They were told of nothing. */
        static final Subjects NONE = new Subjects(false, Instant.MIN);
    }

    /**
     * Writes a message down, and lets go what waited for its sender to do something.
     *
     * @param fence the turn's fencing token; empty if a later turn of the resident has already been here
     */
    Mono<Arrival> write(InboundMessage message, long fence) {
        Instant now = Instant.now(clock);
        MessagingWindow messagingWindow = message.interaction();
        return sql.queryFirst(
                        Held.class,
                        ARRIVE,
                        new SqlParameters()
                                .with("openId", message.openId())
                                .with("account", message.account())
                                .with("follows", messagingWindow != MessagingWindow.NONE)
                                .with("fence", fence)
                                .with("now", now)
                                .with("kind", TranscriptFormat.kind(message.content()))
                                .with("mediaId", mediaId(message.content()))
                                .with("content", TranscriptFormat.of(message.content()))
                                .with("key", message.key())
                                .with("interaction", messagingWindow.stored())
                                .with("until", message.windowEnds(now))
                                .with("remaining", messagingWindow.messages()))
                .flatMap(written -> written.held && messagingWindow != MessagingWindow.NONE
                        ? outbox.releaseHeld(written.arrival.resident().id()).thenReturn(written.arrival)
                        : Mono.just(written.arrival));
    }

    /** @param held whether anything waits for the resident to do something */
    private record Held(Arrival arrival, boolean held) {}

    /** WeChat's id of a picture, voice or video; empty: it is none. */
    private static String mediaId(Content content) {
        if (content instanceof Content.Picture picture) {
            return picture.mediaId();
        }
        if (content instanceof Content.Voice voice) {
            return voice.mediaId();
        }
        return content instanceof Content.Video video ? video.mediaId() : "";
    }
}
