package org.bandeng.conversation.reply;

import org.jspecify.annotations.Nullable;

/**
 * The reply to one inbound message.
 *
 * @param text empty if there is no reply
 * @param messageId its id in the outbox; null if it was not stored
 */
public record Reply(String text, @Nullable Long messageId) {

    /** No reply. */
    public static final Reply NONE = new Reply("", null);

    public boolean isEmpty() {
        return text.isEmpty();
    }
}
