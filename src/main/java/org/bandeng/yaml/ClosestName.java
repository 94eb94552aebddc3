package org.bandeng.yaml;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds the valid name that is closest to a misspelled one. */
public final class ClosestName {

    private ClosestName() {}

    public static String to(String wrong, Collection<String> right) {
        return right.stream()
                .min(Comparator.comparingInt(name -> distance(wrong, name)))
                .orElse("");
    }

    /** Returns the closest name, or empty if it differs in too many characters to be a slip of the fingers. */
    public static Optional<String> ifSimilar(String wrong, Collection<String> right) {
        return Optional.of(to(wrong, right))
                .filter(name -> !name.isEmpty() && distance(wrong, name) <= Math.max(2, wrong.length() / 3));
    }

    /** Levenshtein's edit distance. */
    private static int distance(String a, String b) {
        int[] previous = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            previous[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int[] current = new int[b.length() + 1];
            current[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                current[j] = Math.min(Math.min(current[j - 1], previous[j]) + 1, previous[j - 1] + change);
            }
            previous = current;
        }
        return previous[b.length()];
    }
}
