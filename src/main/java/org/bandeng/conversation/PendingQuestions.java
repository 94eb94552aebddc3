package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.data.Sql;
import org.bandeng.dialog.OpenReport;
import org.bandeng.notification.broadcast.BusyResidents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Tracks unanswered dialog questions: when to remind the resident and when to pause the dialog. */
@Repository
@RequiredArgsConstructor
class PendingQuestions implements BusyResidents {

    /** No reminders are sent at night. */
    private static final LocalTime MORNING = LocalTime.of(8, 30);

    private static final LocalTime EVENING = LocalTime.of(21, 0);

    private final Sql sql;
    private final ConversationProperties properties;
    private final Clock clock;

    /**
     * A turn's effect on the pending question: set, cleared or unchanged.
     *
     * @param askedIn the id of the message that the question replies to; null if no question is pending
     * @param dueAt when to remind the resident or pause the dialog; null if no question is pending
     * @param reminded whether the resident has been reminded
     * @param answered whether the pending question is cleared
     */
    record Change(@Nullable Long askedIn, @Nullable Instant dueAt, boolean reminded, boolean answered) {}

    /** Computes the change to the pending question, which is stored with the turn. */
    Change changeAfter(MessageContext context, StoredConversation after) {
        if (after.dialogState().top() == null) {
            return new Change(null, null, false, context.isInDialog());
        }
        boolean reminded = context.messageId() == 0;
        Instant now = Instant.now(clock);
        Instant due = now.plus(reminded ? properties.pauseAfter() : properties.remindAfter());
        boolean reminds = !reminded && !OpenReport.needsNoAnswer(context.scripts(), after.dialogState());
        return new Change(after.pendingMessageId(), reminds ? postponeToDaytime(due) : due, reminded, false);
    }

    private Instant postponeToDaytime(Instant due) {
        ZonedDateTime local = due.atZone(clock.getZone());
        if (local.toLocalTime().isBefore(MORNING)) {
            return local.with(MORNING).toInstant();
        }
        return local.toLocalTime().isAfter(EVENING)
                ? local.plusDays(1).with(MORNING).toInstant()
                : due;
    }

    /** A number that answers the dialog's question could be taken for a vote. */
    @Override
    public Mono<Boolean> isBusy(ResidentId resident) {
        return sql.queryFirst(
                Boolean.class, "select exists (select 1 from conversation_wait where resident_id = $1)", resident);
    }

    /** A pending question that has timed out. */
    record Due(ResidentId resident, long message, boolean last) {}

    /**
     * Claims timed-out questions for this instance. They become due again after {@code lease} unless the resulting turn has
     * replaced them.
     */
    Flux<Due> claimDue(int limit, Duration lease) {
        Instant now = Instant.now(clock);
        return sql.query(Due.class, """
                        with due as (
                            select resident_id from conversation_wait where due_at <= $1 order by due_at limit $2
                            for update skip locked)
                        update conversation_wait w set due_at = $3 from due where w.resident_id = due.resident_id
                        returning w.resident_id, w.message_id, w.last""", now, limit, now.plus(lease));
    }

    /** The dialog of a pending question, and when the resident began it. */
    record Origin(String dialog, Instant began) {}

    /** Returns empty if the question has been answered meanwhile. */
    Mono<Origin> originOf(Due due) {
        return sql.queryFirst(Origin.class, """
                select t.dialog, coalesce((select max(at) from dialog_turn where resident_id = $1 and first), t.at) as began
                from conversation_wait w join dialog_turn t using (resident_id)
                where resident_id = $1 and w.message_id = $2 order by t.id desc limit 1""", due.resident(), due.message());
    }

    /** Deletes a pending question. */
    Mono<Void> delete(Due due) {
        return sql.execute(
                "delete from conversation_wait where resident_id = $1 and message_id = $2 and last = $3",
                due.resident(),
                due.message(),
                due.last());
    }
}
