package org.bandeng.knowledge.document;

import java.util.List;
import java.util.stream.Stream;

/**
 * Checks all that a language model writes against the office's own data. It objects to a number, date or link that they lack, to
 * a promise of money, a visit or an outcome, and to an admission of fault. When in doubt, it objects. It goes by the words in
 * {@code chinese/promises.txt} and by a classifier, so it can miss one. Pure.
 */
public final class WordingGuard {

    /** It begins a tag, or a placeholder that stands for nothing. */
    private static final String BRACKET = "<";

    private WordingGuard() {}

    /**
     * Returns the parts of a text that no source bears out; empty if it may be sent.
     *
     * @param sources the office's own data, such as passages, a ticket's state or the fixed reply. A resident's words do not
     *     belong here, or they could dictate a promise.
     */
    public static List<String> objections(String written, List<String> sources) {
        return Stream.concat(warnings(written, sources).stream(), PromiseGuard.doubtful(written, sources).stream())
                .distinct()
                .toList();
    }

    /** Like {@link #objections}, for a text that a clerk reads first. It leaves out the clauses that are only in doubt. */
    public static List<String> warnings(String written, List<String> sources) {
        return Stream.of(
                        written.contains(BRACKET) ? List.of(BRACKET) : List.<String>of(),
                        FactGuard.unsupported(written, sources),
                        PromiseGuard.unsupported(written, sources))
                .flatMap(List::stream)
                .toList();
    }
}
