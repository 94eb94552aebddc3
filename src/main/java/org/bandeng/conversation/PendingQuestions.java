package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;

/** Residents whom a dialog has asked something: when to remind them, and when to put the draft by. */
@Repository
class PendingQuestions {

    /** Nobody is reminded in the night. */
    private static final LocalTime MORNING = LocalTime.of(8, 30);

    private static final LocalTime EVENING = LocalTime.of(21, 0);

    private final Sql sql;
    private final ConversationProperties properties;
    private final Clock clock;

    PendingQuestions(Sql sql, ConversationProperties properties, Clock clock) {
        this.sql = sql;
        this.properties = properties;
        this.clock = clock;
    }

    /**
     * What a turn changes: a question waits now, or none does any more, or all is as before.
     *
     * @param askedIn the message whose answer the question was; null: none waits
     * @param dueAt when somebody who says nothing is reminded, or the draft is put by; null: none waits
     * @param reminded whether they were reminded
     * @param answered whether the question that waited is over
     */
    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Change(@Nullable Long askedIn, @Nullable Instant dueAt, boolean reminded, boolean answered) {}

    /** Whether a question waits after a turn, to be stored with it. */
    Change after(MessageContext context, StoredConversation after) {
        if (after.talk().top() == null) {
            return new Change(null, null, false, context.isInDialog());
        }
        boolean reminded = context.messageId() == 0;
        Instant now = Instant.now(clock);
        return new Change(
                after.waits(),
                reminded ? now.plus(properties.putByAfter()) : byDay(now.plus(properties.remindAfter())),
                reminded,
                false);
    }

    private Instant byDay(Instant due) {
        ZonedDateTime local = due.atZone(clock.getZone());
        if (local.toLocalTime().isBefore(MORNING)) {
            return local.with(MORNING).toInstant();
        }
        return local.toLocalTime().isAfter(EVENING)
                ? local.plusDays(1).with(MORNING).toInstant()
                : due;
    }

    /** A wait that is over. */
    record Due(ResidentId resident, long message, boolean last) {}

    /**
     * Takes waits that are over, each by one instance alone. They come again after {@code lease} unless the turn that
     * they lead to has replaced them.
     */
    Flux<Due> due(int limit, Duration lease) {
        Instant now = Instant.now(clock);
        return sql.query(Due.class, """
                        with due as (
                            select resident_id from conversation_wait where due_at <= $1 order by due_at limit $2
                            for update skip locked)
                        update conversation_wait w set due_at = $3 from due where w.resident_id = due.resident_id
                        returning w.resident_id, w.message_id, w.last""", now, limit, now.plus(lease));
    }

    /** The question is no longer waited for. */
    Mono<Void> over(Due due) {
        return sql.execute(
                "delete from conversation_wait where resident_id = $1 and message_id = $2 and last = $3",
                due.resident(),
                due.message(),
                due.last());
    }
}
