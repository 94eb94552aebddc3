package org.bandeng.support;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.bandeng.TownStories;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/** Begins with what takes longest, so that nothing runs alone at the end. The order matters only for the time. */
public final class LongestFirst implements ClassOrderer {

    private static final Set<String> LONGEST =
            Set.of("EarlierReleasesIT", "SimulatedMonthIT", "PagesIT", "DialogsTourIT", "EmergencyCardsTest");

    @Override
    public void orderClasses(ClassOrdererContext context) {
        List<? extends ClassDescriptor> all = context.getClassDescriptors();
        List<ClassDescriptor> town = new ArrayList<>(all);
        town.removeIf(tests -> !TownStories.class.isAssignableFrom(tests.getTestClass()));
        List<ClassDescriptor> order = new ArrayList<>(all);
        order.removeAll(town);
        order.sort(Comparator.comparing(
                tests -> !LONGEST.contains(tests.getTestClass().getSimpleName())));
        // The town's stories run one after the other, so they are spread evenly.
        int gap = all.size() / (town.size() + 1);
        for (int i = 0; i < town.size(); i++) {
            order.add(Math.min(i * gap, order.size()), town.get(i));
        }
        all.sort(Comparator.comparingInt(order::indexOf));
    }
}
