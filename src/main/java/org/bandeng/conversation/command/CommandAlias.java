package org.bandeng.conversation.command;

import org.bandeng.conversation.MessageContext;
import reactor.core.publisher.Mono;

/** Translates another way to say something into a {@link ChatCommand}. Each method returns empty for what it does not know. */
public interface CommandAlias {

    /**
     * A command to run. It authorizes the sender as it always does.
     *
     * @param command the command's name
     * @param otherwise the notice to reply with if the command does nothing; empty to handle the message as an ordinary one
     */
    record Call(String command, ChatCommand.Arguments arguments, String otherwise) {}

    Mono<Call> ofText(String words, MessageContext context);

    Mono<Call> ofTap(String id, MessageContext context);

    Mono<Call> ofScan(String scene);
}
