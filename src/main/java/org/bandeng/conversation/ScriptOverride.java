package org.bandeng.conversation;

import reactor.core.publisher.Mono;

/** Lets an office's own script answer a message that the program would answer by itself. */
public interface ScriptOverride {

    /** Returns whether the office has such a script. */
    boolean isInUse(MessageContext context);

    /** Returns empty if the plan is to be carried out. */
    Mono<TurnResult> answer(Plan plan, MessageContext context);
}
