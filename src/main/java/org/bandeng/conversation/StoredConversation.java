package org.bandeng.conversation;

import java.time.Instant;
import java.util.List;
import org.bandeng.dialog.ConversationState;
import org.jspecify.annotations.Nullable;

/**
 * What is kept of a conversation between two turns.
 *
 * @param version of this form; a form that is not known is dropped, at the cost of a half-typed conversation
 * @param talk the dialogs under way
 * @param waits the message whose answer was the question that waits; 0: none waits
 * @param askedAt when that question was asked; null: none waits
 * @param comfortedAt when a resident who waits for a person was last told so; null: never
 * @param question what the resident has just asked and got an answer to; empty once anything else was said
 * @param shown the tickets that were just shown as a list, by number; empty once anything else was said
 * @param emergency the danger that they reported; null: none
 */
public record StoredConversation(
        int version,
        ConversationState talk,
        long waits,
        @Nullable Instant askedAt,
        @Nullable Instant comfortedAt,
        List<String> shown,
        String question,
        @Nullable Emergency emergency) {

    /**
     * A danger that a resident reported.
     *
     * @param ticket its number
     * @param alarm the kind of danger
     * @param calledOffAt when the resident said that it is over; null: they have not, or it came back
     */
    public record Emergency(
            String ticket,
            String alarm,
            Instant since,
            @Nullable Instant calledOffAt) {}

    public static final int VERSION = 3;

    /** Nothing under way. */
    public static final StoredConversation EMPTY =
            new StoredConversation(VERSION, ConversationState.EMPTY, 0, null, null, List.of(), "", null);

    public StoredConversation {
        shown = List.copyOf(shown);
    }

    /** Whether there is nothing to keep. */
    public boolean isEmpty() {
        return talk.isEmpty() && comfortedAt == null && shown.isEmpty() && question.isEmpty() && emergency == null;
    }

    StoredConversation in(ConversationState next, long message, Instant now, List<String> nowShown, String asked) {
        boolean waiting = next.top() != null;
        return new StoredConversation(
                VERSION, next, waiting ? message : 0, waiting ? now : null, comfortedAt, nowShown, asked, emergency);
    }

    public StoredConversation withoutTop() {
        return new StoredConversation(
                version, talk.withoutTop(), waits, askedAt, comfortedAt, shown, question, emergency);
    }

    StoredConversation comforted(Instant now) {
        return new StoredConversation(VERSION, talk, waits, askedAt, now, shown, question, emergency);
    }

    /** @param at when the resident said that the danger is over; null: it goes on */
    public StoredConversation calledOff(@Nullable Instant at) {
        return emergency == null ? this : during(new Emergency(emergency.ticket, emergency.alarm, emergency.since, at));
    }

    StoredConversation during(@Nullable Emergency present) {
        return new StoredConversation(version, talk, waits, askedAt, comfortedAt, shown, question, present);
    }
}
