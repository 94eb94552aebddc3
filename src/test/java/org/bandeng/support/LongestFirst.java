package org.bandeng.support;

import java.util.Comparator;
import java.util.Set;
import org.bandeng.TownStories;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/** Begins with what takes longest, so that nothing runs alone at the end. The order matters only for the time. */
public final class LongestFirst implements ClassOrderer {

    private static final Set<String> LONGEST = Set.of(
            "EarlierReleasesIT",
            "SimulatedMonthIT",
            "PagesIT",
            "DialogsTourIT",
            "EmergencyCardsTest",
            "QuestionLimitCheckTest");

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.comparing(
                        ClassDescriptor::getTestClass,
                        Comparator.<Class<?>>comparingInt(LongestFirst::rank).thenComparing(Class::getName)));
    }

    /** The town's classes share a lock, so together they are the longest. One worker runs them, and the others skip them. */
    private static int rank(Class<?> tests) {
        if (TownStories.class.isAssignableFrom(tests)) {
            return 0;
        }
        return LONGEST.contains(tests.getSimpleName()) ? 1 : 2;
    }
}
