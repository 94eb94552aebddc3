package org.bandeng.media;

import reactor.core.publisher.Mono;

/**
 * Transcribes voice messages. There is no default implementation: WeChat's own transcript is used when present, but is being
 * phased out. A bean of this type, such as a speech service adapter, receives every voice message without a transcript.
 */
public interface SpeechRecognition {

    /**
     * Transcribes a voice message.
     *
     * @param voice the audio as WeChat sends it: AMR, at most a minute
     * @return the text; empty if nothing was understood. An error or a delay over 3 s is treated as empty
     */
    Mono<String> recognise(byte[] voice);
}
