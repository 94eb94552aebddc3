package org.bandeng.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Finds the valid name that is closest to a misspelled one. */
public final class ClosestName {

    private static final LevenshteinDistance DISTANCE = LevenshteinDistance.getDefaultInstance();

    private ClosestName() {}

    public static String to(String wrong, Collection<String> right) {
        return right.stream()
                .min(Comparator.comparingInt(name -> DISTANCE.apply(wrong, name)))
                .orElse("");
    }

    /** Returns the closest name, or empty if it differs in too many characters to be a slip of the fingers. */
    public static Optional<String> ifSimilar(String wrong, Collection<String> right) {
        return Optional.of(to(wrong, right))
                .filter(name -> !name.isEmpty() && DISTANCE.apply(wrong, name) <= Math.max(2, wrong.length() / 3));
    }
}
