package org.bandeng.conversation;

import lombok.With;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.interpreter.MessageReader;

/**
 * A message whose turn is stored.
 *
 * @param again whether an earlier delivery of it had been answered
 * @param waited whether an earlier turn held the lock when it arrived
 * @param reader knows what the turn has found out about the words
 */
public record Processed(
        ResidentId sender,
        StoredConversation after,
        @With Reply reply,
        boolean again,
        boolean waited,
        MessageReader reader) {}
