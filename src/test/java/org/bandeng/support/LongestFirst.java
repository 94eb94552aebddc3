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
            "EmergencyOutageIT",
            "JarAloneIT",
            "EarlierReleasesIT",
            "SimulatedMonthIT",
            "PagesIT",
            "DialogsTourIT",
            "EmergencyCardsTest");

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors().sort(Comparator.comparingInt(LongestFirst::rank));
    }

    /** The town's stories run one after the other, so together they take longest of all. */
    private static int rank(ClassDescriptor tests) {
        Class<?> type = tests.getTestClass();
        return TownStories.class.isAssignableFrom(type) ? 0 : LONGEST.contains(type.getSimpleName()) ? 1 : 2;
    }
}
