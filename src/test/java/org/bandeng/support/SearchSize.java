package org.bandeng.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The longest searches try only a part of their cases, the same in every run. With {@code -Dexhaustive} they have their full size. */
public final class SearchSize {

    private static final boolean EXHAUSTIVE = Boolean.getBoolean("exhaustive");
    private static final long SEED = 1;

    private SearchSize() {}

    public static int of(int usual, int exhaustive) {
        return EXHAUSTIVE ? exhaustive : usual;
    }

    /** Returns so many of the cases, or all in an exhaustive run. They must come in the same order each time. */
    public static <T> List<T> sample(int usual, List<T> cases) {
        if (EXHAUSTIVE) {
            return cases;
        }
        List<T> shuffled = new ArrayList<>(cases);
        Collections.shuffle(shuffled, new Random(SEED));
        return shuffled.stream().limit(usual).toList();
    }
}
