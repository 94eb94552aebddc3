package org.bandeng.wechat;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.conversation.SpeechToText;
import org.bandeng.media.SpeechRecognition;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Transcribes voice messages if speech recognition is configured. */
@Component
@RequiredArgsConstructor
@Slf4j
class VoiceTranscriber implements SpeechToText {

    /** Short, because the webhook call is waiting. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final WeChatApi api;
    private final ObjectProvider<SpeechRecognition> recognition;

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
                    log.warn("A voice was not understood", problem);
                    return Mono.empty();
                });
    }
}
