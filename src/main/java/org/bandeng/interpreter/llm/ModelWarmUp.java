package org.bandeng.interpreter.llm;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/**
 * Keeps a self-hosted model loaded, with the instructions in its prompt cache. Ollama unloads a model after five idle minutes and
 * stops loading it when the caller hangs up, so residents' short calls alone might never see it loaded.
 */
@RequiredArgsConstructor
class ModelWarmUp {

    private static final Duration IDLE = Duration.ofMinutes(4);

    private static final ChatRequest REQUEST = ChatRequest.of(
                    CommandPrompt.INSTRUCTIONS, "allowed: Start:chat\nmessage: \"hello\"", CommandPrompt.ANSWER_TOKENS)
            .withTimeout(Duration.ofMinutes(5));

    private final HttpChatClient model;
    private final Clock clock;
    private volatile Instant lastAttempt = Instant.MIN;

    @Scheduled(fixedDelayString = "30s")
    Mono<Void> warmUp() {
        return Mono.defer(() -> {
            Instant now = clock.instant();
            Instant idleSince = now.minus(IDLE);
            if (!model.properties().warmsUp()
                    || !model.isConfigured()
                    || model.lastAnswer().isAfter(idleSince)
                    || lastAttempt.isAfter(idleSince)) {
                return Mono.empty();
            }
            lastAttempt = now;
            return model.call(REQUEST).then();
        });
    }
}
