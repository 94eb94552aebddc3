package org.bandeng.conversation;

import org.bandeng.community.ResidentId;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.conversation.state.StoredConversation;

/**
 * A message whose turn is stored.
 *
 * @param again whether an earlier delivery of it had been answered
 * @param waited whether an earlier turn held the lock when it arrived
 */
public record Processed(ResidentId sender, StoredConversation after, Reply reply, boolean again, boolean waited) {}
