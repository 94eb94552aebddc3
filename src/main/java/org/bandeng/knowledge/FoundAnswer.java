package org.bandeng.knowledge;

import java.util.Map;
import lombok.With;

/**
 * An answer and the name of its source, both for the resident to read.
 *
 * @param generated whether a language model has worded it
 */
public record FoundAnswer(String text, @With String source, boolean generated) {

    /** What a script gets if nothing was found. */
    public static final FoundAnswer NONE = new FoundAnswer("", "");

    /** Says that the documents cover a question but give no sure answer, as when a model states what its sources do not. */
    public static final FoundAnswer REJECTED = new FoundAnswer("", "", true);

    public FoundAnswer(String text, String source) {
        this(text, source, false);
    }

    public boolean isRejected() {
        return equals(REJECTED);
    }

    /** Returns the outcome of {@code look up: faq}. */
    public Map<String, String> variables() {
        return Map.of("answer", text, "answer.source", source);
    }
}
