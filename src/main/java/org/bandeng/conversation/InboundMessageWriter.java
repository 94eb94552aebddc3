package org.bandeng.conversation;

import io.r2dbc.spi.Readable;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.InboundMessage.Content;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.notification.Outbox;
import org.jspecify.annotations.Nullable;
import org.springframework.r2dbc.core.DatabaseClient;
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
            (select max(question_until) from message where resident_id = sender.id and question_until is not null) as question_until""";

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
            select %s, (select id from written) as message, (select id from medium) as medium,
                exists (select 1 from delivery where resident_id = sender.id and %s) as held, %s
            from sender""".formatted(
                    ResidentRepository.TAKE_TURN,
                    MessageQuota.OPEN_WINDOW.formatted(
                            "select id, :interaction, :until, :remaining from sender where :remaining > 0"),
                    ResidentRepository.COLUMNS,
                    Outbox.HELD,
                    SUBJECTS);

    private final DatabaseClient database;
    private final Outbox outbox;
    private final Clock clock;

    InboundMessageWriter(DatabaseClient database, Outbox outbox, Clock clock) {
        this.database = database;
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
        return database.sql(ARRIVE)
                .bind("openId", message.openId().value())
                .bind("account", message.account())
                .bind("follows", messagingWindow != MessagingWindow.NONE)
                .bind("fence", fence)
                .bind("now", now)
                .bind("kind", TranscriptFormat.kind(message.content()))
                .bind("mediaId", mediaId(message.content()))
                .bind("content", TranscriptFormat.of(message.content()))
                .bind("key", message.key())
                .bind("interaction", messagingWindow.stored())
                .bind("until", message.windowEnds(now))
                .bind("remaining", messagingWindow.messages())
                .map(row -> new Held(arrival(row, row.get("medium", Long.class)), row.get("held", Boolean.class)))
                .one()
                .flatMap(written -> written.held && messagingWindow != MessagingWindow.NONE
                        ? outbox.releaseHeld(written.arrival.resident().id()).thenReturn(written.arrival)
                        : Mono.just(written.arrival));
    }

    /** Reads {@link ResidentRepository#COLUMNS}, {@code message} and {@link #SUBJECTS}. */
    static Arrival arrival(Readable row, @Nullable Long media) {
        return new Arrival(
                ResidentRepository.resident(row),
                row.get("message", Long.class),
                media,
                new Subjects(
                        row.get("tickets", Boolean.class),
                        Objects.requireNonNullElse(row.get("question_until", Instant.class), Instant.MIN)));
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
