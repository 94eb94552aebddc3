package org.bandeng.interpreter.llm;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.data.Settings;
import org.bandeng.data.outside.CallResult;
import org.bandeng.data.outside.ConfigurableService;
import org.bandeng.data.outside.DailyBudget;
import org.bandeng.data.outside.ServiceCalls;
import org.bandeng.data.outside.ServiceConnection;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import reactor.core.publisher.Mono;

/** Calls a service with OpenAI's chat API. It leaves a service that is unavailable alone for a while. */
@Component
class HttpChatClient implements ChatClient, ConfigurableService {

    /** It has about the room of a real request, so that a model which thinks too long for those fails it too. */
    private static final ChatRequest TEST = ChatRequest.of("Answer in json.", "Return {\"ok\": true}.", 300)
            .withSchema(Map.of("type", "object", "properties", Map.of("ok", Map.of("type", "boolean"))));

    private static final Set<Integer> REFUSES_EVERY_REQUEST = Set.of(401, 403, 429);

    private static final List<ServiceConnection> PRESETS = Stream.of(Provider.values())
            .map(provider -> ServiceConnection.preset(provider.name(), provider.url(), provider.model()))
            .toList();

    private final LlmProperties configured;
    private final Settings settings;
    private final ChatFormat format;
    private final DailyBudget budget;
    private final WebClient http;
    private final ServiceCalls calls;
    private final Clock clock;
    private final AtomicReference<Instant> pausedUntil = new AtomicReference<>(Instant.MIN);
    private volatile Instant lastAnswer = Instant.MIN;

    HttpChatClient(
            LlmProperties configured, Settings settings, WebClient.Builder http, ServiceCalls calls, Clock clock) {
        this.configured = configured;
        this.settings = settings;
        this.format = new ChatFormat(configured);
        this.budget = new DailyBudget(configured.dailyCalls(), configured.dailyTokens());
        this.calls = calls;
        this.clock = clock;
        this.http = http.build();
    }

    /** Returns the settings of the moment. That costs no query. */
    LlmProperties properties() {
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
        return !configured.baseUrl().isEmpty();
    }

    @Override
    public boolean isConfigured() {
        return !properties().baseUrl().isEmpty();
    }

    @Override
    public boolean converses() {
        LlmProperties service = properties();
        return service.converse() && !service.baseUrl().isEmpty();
    }

    @Override
    public List<String> uses() {
        return converses() ? List.of(name(), name() + ".converse") : ConfigurableService.super.uses();
    }

    @Override
    public Duration timeLimit() {
        return configured.timeout();
    }

    @Override
    public Mono<String> complete(ChatRequest request) {
        return complete(request, answer -> true);
    }

    @Override
    public Mono<String> complete(ChatRequest request, Predicate<String> valid) {
        return Mono.defer(() -> isConfigured() && !clock.instant().isBefore(pausedUntil.get())
                        ? call(request, valid, response -> {})
                        : Mono.<CallResult>empty())
                .filter(CallResult::isSuccess)
                .map(CallResult::text);
    }

    /** Calls the service even during its rest, and ends the rest if it answers. */
    Mono<CallResult> call(ChatRequest request) {
        return call(request, answer -> true, response -> {});
    }

    private Mono<CallResult> call(ChatRequest request, Predicate<String> valid, Consumer<String> onResponse) {
        return calls.record(
                this,
                Mono.defer(() -> post(request, onResponse))
                        .timeout(Objects.requireNonNullElse(request.timeout(), timeLimit()))
                        .map(result -> !result.isSuccess() || valid.test(result.text())
                                ? result
                                : CallResult.failure("no allowed command", result.tokens()))
                        .doOnNext(answered -> {
                            pausedUntil.set(Instant.MIN);
                            lastAnswer = clock.instant();
                        })
                        .doOnError(
                                HttpChatClient::isUnavailable,
                                problem -> pausedUntil.set(clock.instant().plus(configured.rest()))));
    }

    /** A refusal of one request, such as a content filter's 400, must not take the model from everybody else. */
    private static boolean isUnavailable(Throwable problem) {
        if (problem instanceof WebClientResponseException response
                && response.getStatusCode().isError()) {
            return response.getStatusCode().is5xxServerError()
                    || REFUSES_EVERY_REQUEST.contains(response.getStatusCode().value());
        }
        // A connection that breaks during the answer is reported with the answer's status.
        return problem instanceof TimeoutException
                || problem instanceof WebClientRequestException
                || problem.getCause() instanceof IOException;
    }

    Instant lastAnswer() {
        return lastAnswer;
    }

    private Mono<CallResult> post(ChatRequest request, Consumer<String> onResponse) {
        LlmProperties service = properties();
        if (service.baseUrl().isEmpty()) {
            return Mono.just(CallResult.failure("switched off", 0));
        }
        return http.mutate()
                .baseUrl(service.baseUrl())
                .build()
                .post()
                .uri("/chat/completions")
                .headers(headers -> {
                    if (!service.apiKey().isEmpty()) {
                        headers.setBearerAuth(service.apiKey());
                    }
                })
                .contentType(MediaType.APPLICATION_JSON)
                .bodyValue(format.with(service).body(request).getBytes(StandardCharsets.UTF_8))
                .retrieve()
                .bodyToMono(String.class)
                .doOnNext(onResponse)
                .doOnError(
                        WebClientResponseException.class,
                        refused -> onResponse.accept(refused.getResponseBodyAsString(StandardCharsets.UTF_8)))
                .map(response -> ChatFormat.read(response, request));
    }

    @Override
    public String name() {
        return "llm";
    }

    /** Only the host is shown, because a gateway may have its key in the URL. */
    @Override
    public String description() {
        String host;
        try {
            host = Objects.requireNonNullElse(URI.create(properties().baseUrl()).getHost(), "?");
        } catch (IllegalArgumentException e) {
            host = "?";
        }
        return (properties().modelName() + " @ " + host).strip();
    }

    @Override
    public DailyBudget budget() {
        return budget;
    }

    /** The test holds no resident's words, so the provider's error can be shown. It is added after the call has been logged and stored. */
    @Override
    public Mono<CallResult> test() {
        AtomicReference<String> response = new AtomicReference<>("");
        return call(TEST, answer -> true, response::set).map(result -> {
            String said = result.isSuccess()
                    ? ""
                    : ChatFormat.errorText(Objects.requireNonNull(response.get()), properties());
            return said.isBlank() ? result : CallResult.failure(result.problem() + " (" + said + ")", result.tokens());
        });
    }
}
