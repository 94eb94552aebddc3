package org.bandeng.conversation.answer;

import org.bandeng.conversation.MessageContext;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.llm.Background;
import reactor.core.publisher.Mono;

/** Decides whose words may be sent to a language model. */
@FunctionalInterface
public interface SenderClearance {

    /** Returns what the model is told of the sender; empty if they may be writing in confidence. */
    Mono<Background> of(MessageContext context, Situation situation);
}
