package org.bandeng.wechat;

import java.time.Duration;
import org.bandeng.conversation.SpeechToText;
import org.bandeng.media.SpeechRecognition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Transcribes voice messages if speech recognition is configured. */
@Component
class VoiceTranscriber implements SpeechToText {

    private static final Logger LOG = LoggerFactory.getLogger(VoiceTranscriber.class);

    /** Short, because the webhook call is waiting. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final WeChatApi api;
    private final ObjectProvider<SpeechRecognition> recognition;

    VoiceTranscriber(WeChatApi api, ObjectProvider<SpeechRecognition> recognition) {
        this.api = api;
        this.recognition = recognition;
    }

    @Override
    public Mono<String> transcribe(String mediaId) {
        SpeechRecognition listener = recognition.getIfAvailable();
        if (listener == null || mediaId.isEmpty()) {
            return Mono.empty();
        }
        return api.downloadMedia(mediaId)
                .flatMap(listener::recognise)
                .timeout(TIMEOUT)
                .map(String::strip)
                .filter(words -> !words.isEmpty())
                .onErrorResume(problem -> {
                    LOG.warn("A voice was not understood", problem);
                    return Mono.empty();
                });
    }
}
