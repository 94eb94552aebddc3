package org.bandeng.dialog;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Maps phrases to values, ignoring whitespace and a trailing 。 or 啊. The first value added for a phrase wins. */
final class PhraseLookup<T> {

    private final Map<String, T> verbatim = new HashMap<>();
    private final Map<String, T> bare = new HashMap<>();

    void add(String words, T thing) {
        verbatim.putIfAbsent(words.strip(), thing);
        String without = AnswerPatterns.withoutParticles(words);
        if (!without.isEmpty()) {
            bare.putIfAbsent(without, thing);
        }
    }

    /** Finds the value whose phrase matches the whole text. */
    Optional<T> find(String words) {
        T thing = verbatim.get(words.strip());
        return Optional.ofNullable(thing == null ? bare.get(AnswerPatterns.withoutParticles(words)) : thing);
    }
}
