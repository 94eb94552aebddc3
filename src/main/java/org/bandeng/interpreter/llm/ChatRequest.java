package org.bandeng.interpreter.llm;

import java.time.Duration;
import java.util.Map;
import lombok.With;
import org.jspecify.annotations.Nullable;

/**
 * A question to the language model. The caller masks what residents wrote, with a {@link Masker}.
 *
 * @param system the instructions; providers cache them if they are the same in each call
 * @param schema the JSON schema of the answer; null for plain text. Hosted providers take no schema and only promise JSON, so
 *     the instructions must describe the object and contain the word "json".
 * @param timeout null for the setting {@code bandeng.llm.timeout}
 */
public record ChatRequest(
        String system,
        String user,
        @With @Nullable Map<String, Object> schema,
        int maxTokens,
        @With @Nullable Duration timeout) {

    /** The smallest context that a model must have, less the tokens of its chat template. */
    private static final int CONTEXT_TOKENS = 8_192 - 64;

    private static final int LETTERS_PER_TOKEN = 3;

    /** Asks for plain text within the configured time. */
    public static ChatRequest of(String system, String user, int maxTokens) {
        return new ChatRequest(system, user, null, maxTokens, null);
    }

    /** Returns whether the request and its answer fit the smallest context that a model must have. */
    public boolean fitsContext() {
        return tokensIn(system) + tokensIn(user) + maxTokens <= CONTEXT_TOKENS;
    }

    /** Estimates on the high side, because tokenizers differ: a token for each Chinese character and each digit. */
    public static int tokensIn(String text) {
        long letters = text.chars()
                .filter(sign -> sign < 128 && !Character.isDigit(sign))
                .count();
        return Math.toIntExact(text.length() - letters + Math.ceilDiv(letters, LETTERS_PER_TOKEN));
    }

    /** Leaves out the texts. */
    @Override
    public String toString() {
        return "ChatRequest[maxTokens=" + maxTokens + "]";
    }
}
