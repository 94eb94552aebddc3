package org.bandeng.conversation.reply;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;

/**
 * The reply to one inbound message.
 *
 * @param text empty if there is no reply
 * @param messageId its id in the outbox; null if it was not stored
 * @param claimed whether this call is a repeated one and has taken the reply out of the outbox
 */
public record Reply(
        String text, @Nullable Long messageId, @JsonIgnore boolean claimed) {

    /** No reply. */
    public static final Reply NONE = new Reply("", null);

    @JsonCreator
    public Reply(String text, @Nullable Long messageId) {
        this(text, messageId, false);
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }
}
