package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.inbound.InboundMessage.Content.Voice;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps the voice messages that are still to be transcribed. A row is deleted with its message. */
@Repository
@RequiredArgsConstructor
class PendingTranscripts {

    private static final Duration SHORTEST_WAIT = Duration.ofSeconds(5);

    /** By then staff have listened, and an answer of the bot would only confuse. */
    private static final Duration GIVE_UP_AFTER = Duration.ofDays(1);

    private final Sql sql;
    private final Clock clock;

    /** A voice message, and whether it might have been confidential when it was spoken. */
    record Recording(Voice voice, boolean confidential) {}

    /**
     * A recording whose next attempt is due.
     *
     * @param media our id of the recording
     * @param question the {@link LateWords#openQuestion} when it was spoken
     */
    record Due(
            long message,
            ResidentId resident,
            @Nullable Long media,
            String narrow,
            String wide,
            boolean confidential,
            String question,
            Instant at) {

        Voice voice() {
            return new Voice(narrow, wide, "");
        }
    }

    Mono<Void> add(Recording recording, MessageContext context) {
        return sql.execute(
                """
                insert into pending_transcript (message_id, media_id, wide_media_id, confidential, question, due_at)
                values ($1, $2, $3, $4, $5, $6)""",
                context.messageId(),
                recording.voice.mediaId(),
                recording.voice.mediaId16K(),
                recording.confidential,
                LateWords.openQuestion(UntranscribedVoice.withoutMenu(context).before()),
                clock.instant().plus(SHORTEST_WAIT));
    }

    /** Claims due recordings with all others of their senders, oldest first. They are due again after {@code lease}. */
    Flux<Due> claimDue(int limit, Duration lease) {
        Instant now = clock.instant();
        return sql.query(Due.class, """
                with due as (
                    select m.resident_id from pending_transcript p join message m on m.id = p.message_id
                    where p.due_at <= $1 order by p.due_at limit $2 for update of p skip locked)
                update pending_transcript p set due_at = $3 from message m
                where m.id = p.message_id and m.resident_id in (select resident_id from due)
                returning p.message_id, m.resident_id, m.media_id as media, p.media_id as narrow, p.wide_media_id as wide,
                    p.confidential, p.question, m.created_at as at""", now, limit, now.plus(lease)).sort(Comparator.comparingLong(Due::message));
    }

    boolean isExpired(Due due) {
        return due.at.plus(GIVE_UP_AFTER).isBefore(clock.instant());
    }

    /** The wait grows with the recording's age, so that one recording takes about 20 calls of the daily budget at most. */
    Mono<Void> postpone(Due due) {
        Instant now = clock.instant();
        Duration wait = SHORTEST_WAIT.plus(Duration.between(due.at, now).dividedBy(2));
        return sql.execute(
                "update pending_transcript set due_at = $2 where message_id = $1", due.message, now.plus(wait));
    }

    Mono<Void> delete(Due due) {
        return sql.execute("delete from pending_transcript where message_id = $1", due.message);
    }

    /** Stores the words. Returns false if staff or another instance were first, or the message is erased. */
    Mono<Boolean> complete(Due due, String words) {
        return sql.update(
                        "update message set content = $2 where id = $1 and kind = 'voice' and content = '' and corrected_by is null",
                        due.message,
                        words)
                .map(rows -> rows > 0);
    }

    /** Returns whether only recordings without a transcript, and the bot's replies to recordings, have followed it. */
    Mono<Boolean> isLatest(Due due) {
        return sql.queryFirst(Boolean.class, """
                select not exists (
                    select 1 from message m left join message asked on asked.id = m.reply_to
                    where m.resident_id = $1 and m.id > $2 and m.kind <> 'report'
                        and not (m.kind = 'voice' and m.content = '') and asked.kind is distinct from 'voice')""", due.resident, due.message);
    }
}
