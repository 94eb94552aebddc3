package org.bandeng.conversation;

import reactor.core.publisher.Mono;

/** The port that transcribes voice messages which arrive without text. */
public interface SpeechToText {

    /**
     * Transcribes a voice message.
     *
     * @param mediaId WeChat's id
     * @return empty if nothing was recognized; never an error
     */
    Mono<String> transcribe(String mediaId);
}
