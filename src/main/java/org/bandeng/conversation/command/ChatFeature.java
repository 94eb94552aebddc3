package org.bandeng.conversation.command;

import java.util.List;

/** Adds the commands of a feature to the chat. */
public interface ChatFeature {

    /** Returns the feature's commands. If several match a message, the first that replies wins. */
    List<ChatCommand> commands();
}
