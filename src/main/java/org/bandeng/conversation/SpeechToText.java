package org.bandeng.conversation;

import java.time.Duration;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.StoredConversation;
import reactor.core.publisher.Mono;

/** The port that transcribes voice messages which arrive without text. It has a bean only if a service is configured. */
public interface SpeechToText {

    /**
     * Transcribes a voice message. Must not be called in a transaction.
     *
     * @param state the conversation before this message; empty while Redis is down
     * @return empty if nothing was recognized or the message must not be sent; never an error
     */
    Mono<String> transcribe(OpenId sender, InboundMessage.Content.Voice voice, StoredConversation state);

    /** Returns the longest time that {@link #transcribe} takes. */
    Duration timeLimit();
}
