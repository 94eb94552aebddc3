package org.bandeng.interpreter.llm;

import java.time.Duration;
import java.util.function.Predicate;
import reactor.core.publisher.Mono;

/** The configured language model. The bean exists even if there is none. */
public interface ChatClient {

    boolean isConfigured();

    /**
     * Returns whether the office lets the model converse. Only then may it be sent the office's facts and short documents
     * whole, the bot's replies and whether earlier tickets are on file, and reword a reply. That costs no query.
     */
    default boolean converses() {
        return false;
    }

    /** Returns the time limit of a request that names none. */
    Duration timeLimit();

    /**
     * Returns the model's answer. Never fails. Call it outside a transaction, because it takes seconds.
     *
     * @return empty if no model is configured, the budget is used up, the service fails or is late, or the answer is empty or
     *     cut off
     */
    Mono<String> complete(ChatRequest request);

    /** Like {@link #complete(ChatRequest)}, but an answer that is not valid counts as a failure of the service. */
    default Mono<String> complete(ChatRequest request, Predicate<String> valid) {
        return complete(request).filter(valid);
    }
}
