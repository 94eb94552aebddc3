package org.bandeng.conversation;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.conversation.history.DialogTurn;
import org.jspecify.annotations.Nullable;

/**
 * What the turn came to.
 *
 * @param replies in order
 * @param choices answers to tap, caption by id; empty: none
 * @param after the state that the next turn begins with
 * @param turn how the dialog went; null: there was none, or it is confidential
 */
public record TurnResult(
        List<String> replies,
        Map<String, String> choices,
        StoredConversation after,
        @Nullable DialogTurn turn) {
    public TurnResult {
        replies = List.copyOf(replies);
    }

    /** All replies as one message; empty: nothing is said. */
    String reply() {
        String all = String.join("\n", replies);
        return all.isBlank() ? "" : all;
    }

    TurnResult precededBy(String reply) {
        return new TurnResult(Stream.concat(Stream.of(reply), replies.stream()).toList(), choices, after, turn);
    }

    TurnResult withoutReply() {
        return new TurnResult(List.of(), choices, after, turn);
    }

    /** Words that are no part of a dialog. */
    public static TurnResult of(String reply, StoredConversation after) {
        return new TurnResult(List.of(reply), Map.of(), after, null);
    }

    static TurnResult silent(StoredConversation after) {
        return new TurnResult(List.of(), Map.of(), after, null);
    }

    /** The same; how the dialog went is nobody's business. */
    TurnResult unrecorded() {
        return new TurnResult(replies, choices, after, null);
    }

    public TurnResult with(StoredConversation other) {
        return new TurnResult(replies, choices, other, turn);
    }
}
