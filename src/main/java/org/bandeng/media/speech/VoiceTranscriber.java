package org.bandeng.media.speech;

import java.io.IOException;
import java.time.Duration;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.chinese.SpokenText;
import org.bandeng.community.PlaceRepository;
import org.bandeng.conversation.SpeechToText;
import org.bandeng.conversation.inbound.InboundMessage.Content.Voice;
import org.bandeng.data.outside.CallResult;
import org.bandeng.media.MediaSource;
import org.bandeng.media.speech.SpeechRecognizer.Audio;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Downloads a voice message and has it transcribed, unless it may be confidential. */
@Component
@RequiredArgsConstructor
@Slf4j
class VoiceTranscriber implements SpeechToText {

    /** Each of the two downloads gets a third of the time at most, so that a slow WeChat leaves some to the service. */
    private static final int SHARES_OF_TIME = 3;

    private final SpeechService service;
    private final MediaSource media;
    private final PlaceRepository places;

    /** What is sent to the service. */
    private record Request(Audio audio, String hints) {}

    @Override
    public Duration timeLimit() {
        return service.isConfigured() ? service.properties().timeout() : Duration.ZERO;
    }

    @Override
    public boolean isAvailable() {
        return service.isConfigured() && service.isAvailable();
    }

    @Override
    public Mono<String> transcribe(Voice voice, boolean confidential) {
        return attempt(voice, confidential, true);
    }

    @Override
    public Mono<String> transcribeAgain(Voice voice, boolean confidential) {
        return attempt(voice, confidential, false);
    }

    private Mono<String> attempt(Voice voice, boolean confidential, boolean first) {
        if (!service.isConfigured() || (confidential && !service.properties().sameServer())) {
            return Mono.empty();
        }
        if (!service.isAvailable()) {
            return Mono.error(new IOException("The speech service is skipped after a failure"));
        }
        Duration limit = timeLimit().multipliedBy(first ? 1 : 2);
        return download(voice)
                .zipWhen(audio -> hints(), Request::new)
                .timeout(limit)
                .doOnError(problem -> log.warn("A voice message could not be sent to the speech service", problem))
                .onErrorComplete(MediaSource.GoneException.class)
                .elapsed()
                .flatMap(timed -> recognize(timed.getT2(), limit.minusMillis(timed.getT1()), first));
    }

    /** Models are trained on 16 kHz, so that copy is preferred. */
    private Mono<Audio> download(Voice voice) {
        return download(voice.mediaId16K())
                .onErrorComplete()
                .switchIfEmpty(Mono.defer(() -> download(voice.mediaId())))
                .switchIfEmpty(Mono.fromRunnable(
                        () -> log.warn("A voice message was not transcribed: its format is unknown")));
    }

    private Mono<Audio> download(String mediaId) {
        return mediaId.isEmpty()
                ? Mono.empty()
                : media.fetch(mediaId)
                        .timeout(timeLimit().dividedBy(SHARES_OF_TIME))
                        .flatMap(bytes -> Mono.justOrEmpty(Audio.of(bytes)));
    }

    private Mono<String> hints() {
        return places.directory().map(directory -> PlaceHints.of(directory, service.hintLength()));
    }

    private Mono<String> recognize(Request request, Duration left, boolean first) {
        return service.recognize(request.audio, request.hints, left, first)
                .filter(result -> !result.equals(CallResult.OVER_BUDGET))
                .flatMap(result -> result.isSuccess()
                        ? Mono.just(result)
                        : Mono.error(new IOException("The speech service failed: " + result.problem())))
                .map(result -> PlaceHints.isEcho(request.hints, result.text()) ? "" : SpokenText.asTyped(result.text()))
                .flatMap(words -> words.isEmpty()
                        ? Mono.fromRunnable(() -> log.info("The speech service heard no words in a voice message"))
                        : Mono.just(words));
    }
}
