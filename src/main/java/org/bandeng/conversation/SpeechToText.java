package org.bandeng.conversation;

import java.time.Duration;
import org.bandeng.conversation.inbound.InboundMessage;
import reactor.core.publisher.Mono;

/** The port that transcribes voice messages which arrive without text. It has a bean only if a service is configured. */
public interface SpeechToText {

    /**
     * Transcribes a voice message. Must not be called in a transaction.
     *
     * @param confidential whether the message may be confidential
     * @return empty if nothing was recognized or the message must not be sent; an error if a later attempt may succeed
     */
    Mono<String> transcribe(InboundMessage.Content.Voice voice, boolean confidential);

    /** Like {@link #transcribe}, for a message that nobody waits for. It gets twice the time, and its failure affects no other message. */
    Mono<String> transcribeAgain(InboundMessage.Content.Voice voice, boolean confidential);

    /** Returns whether a service is set up, and is not being skipped after a failure. */
    boolean isAvailable();

    /** Returns the longest time that {@link #transcribe} takes. */
    Duration timeLimit();
}
