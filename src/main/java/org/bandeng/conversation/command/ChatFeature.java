package org.bandeng.conversation.command;

import java.util.List;

/** Adds the commands of a feature to the chat. */
public interface ChatFeature {

    /** If several commands fit a message, the first that replies counts. */
    List<ChatCommand> commands();
}
