package org.bandeng.media.speech;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Settings;
import org.bandeng.data.outside.CallResult;
import org.bandeng.data.outside.ConfigurableService;
import org.bandeng.data.outside.DailyBudget;
import org.bandeng.data.outside.ServiceCalls;
import org.bandeng.data.outside.ServiceConnection;
import org.bandeng.media.MediaFormat;
import org.bandeng.media.speech.SpeechRecognizer.Audio;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** Calls the recognizer within a time limit and the daily budget, and notices when the service is down. */
@Component
@RequiredArgsConstructor
class SpeechService implements ConfigurableService {

    private static final Retry ONCE_MORE = Retry.fixedDelay(1, Duration.ofSeconds(1))
            .filter(SpeechService::isTransient)
            .onRetryExhaustedThrow((retry, last) -> last.failure());

    /** It is AMR like WeChat's recordings, so the test fails on a server that lacks ffmpeg. */
    private static final ClassPathResource SAMPLE = new ClassPathResource("sandbox/voice.amr");

    private static final List<ServiceConnection> PRESETS = Stream.of(SpeechProvider.values())
            .map(provider -> ServiceConnection.preset(provider.name(), provider.url(), provider.model()))
            .toList();

    private final WebClient.Builder http;
    private final Settings settings;
    private final ServiceCalls calls;
    private final SpeechProperties configured;
    private final Clock clock;

    private volatile Instant restsUntil = Instant.MIN;

    /** Returns the settings of the moment. That costs no query. */
    SpeechProperties properties() {
        return isSetOnServer()
                ? configured
                : ServiceConnection.parse(settings.get(setting()))
                        .completedBy(PRESETS)
                        .map(configured::with)
                        .orElse(configured);
    }

    @Override
    public List<ServiceConnection> presets() {
        return PRESETS;
    }

    @Override
    public boolean isSetOnServer() {
        return !configured.url().isEmpty();
    }

    int hintLength() {
        return recognizer().map(SpeechRecognizer::hintLength).orElse(0);
    }

    private Optional<SpeechRecognizer> recognizer() {
        SpeechProperties service = properties();
        return Optional.ofNullable(service.provider())
                .filter(provider -> !service.url().isEmpty())
                .map(provider -> provider.recognizer(service, http.clone()));
    }

    /** Returns whether a resident's message is worth sending now. */
    boolean isAvailable() {
        return !clock.instant().isBefore(restsUntil);
    }

    /** Never fails. A recording without words is a success with an empty text. */
    Mono<CallResult> recognize(Audio audio, String hints, Duration limit) {
        return recognize(audio, hints, limit, true);
    }

    /** Without {@code mayRest}, a timeout does not make later messages skip the service. */
    Mono<CallResult> recognize(Audio audio, String hints, Duration limit, boolean mayRest) {
        return calls.record(
                this,
                Mono.justOrEmpty(recognizer())
                        .flatMap(service -> service.recognize(audio, hints))
                        .retryWhen(ONCE_MORE)
                        .timeout(limit)
                        .doOnNext(result -> restsUntil = Instant.MIN)
                        .doOnError(
                                problem -> mayRest && isDown(problem),
                                problem -> restsUntil =
                                        clock.instant().plus(properties().rest())));
    }

    private static boolean isTransient(Throwable problem) {
        return problem instanceof WebClientRequestException
                || (problem instanceof WebClientResponseException refusal
                        && (refusal.getStatusCode().is5xxServerError()
                                || refusal.getStatusCode().isSameCodeAs(HttpStatus.TOO_MANY_REQUESTS)));
    }

    /** A refusal does not count, because it comes at once and may concern only one recording. */
    private static boolean isDown(Throwable problem) {
        return problem instanceof TimeoutException || problem instanceof WebClientRequestException;
    }

    @Override
    public Mono<CallResult> test() {
        return Mono.fromCallable(SAMPLE::getContentAsByteArray)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(bytes -> recognize(
                        new Audio(bytes, MediaFormat.AMR), "", properties().timeout()));
    }

    @Override
    public String name() {
        return "speech";
    }

    @Override
    public boolean isConfigured() {
        return !properties().url().isEmpty();
    }

    @Override
    public String description() {
        return isConfigured() ? String.valueOf(properties().provider()).toLowerCase(Locale.ROOT) + " · " + host() : "";
    }

    @Override
    public DailyBudget budget() {
        return new DailyBudget(properties().dailyCalls(), 0);
    }

    private String host() {
        return String.valueOf(URI.create(properties().url()).getAuthority());
    }
}
