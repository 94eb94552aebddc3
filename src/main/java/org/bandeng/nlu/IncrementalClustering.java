package org.bandeng.nlu;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Clusters texts about the same problem, one text at a time. A text joins the most similar group. Two groups that both match
 * the text merge if they are similar to each other.
 *
 * <p>A group is scored by its three most similar members, which did best on published petitions (docs/measurements.md). Single
 * linkage chains unrelated texts, and average linkage splits large groups.
 */
public final class IncrementalClustering {

    /** The similarity above which a text joins a group. */
    public static final double JOIN_THRESHOLD = 0.35;

    /** The similarity above which two groups merge. */
    private static final double MERGE_THRESHOLD = 0.40;

    /** The number of most similar members that are averaged. */
    private static final int CLOSEST = 3;

    private IncrementalClustering() {}

    /**
     * A text that is already in a group.
     *
     * @param group an arbitrary group id
     */
    public record Member(long group, TextVector vector) {}

    /**
     * The groups that a new text joins.
     *
     * @param groups the best match first; empty if the text starts a new group; several groups are to be merged
     */
    public record GroupAssignment(List<Long> groups) {
        public GroupAssignment {
            groups = List.copyOf(groups);
        }
    }

    /** Assigns a text to the groups of the given candidates. */
    public static GroupAssignment assign(TextVector text, Collection<Member> others) {
        Map<Long, List<TextVector>> members = new LinkedHashMap<>();
        others.forEach(other ->
                members.computeIfAbsent(other.group(), key -> new ArrayList<>()).add(other.vector()));
        Map<Long, Double> fits = new LinkedHashMap<>();
        members.forEach((group, vectors) -> fits.put(group, closeness(text, vectors)));
        List<Long> fitting = fits.entrySet().stream()
                .filter(each -> each.getValue() > JOIN_THRESHOLD)
                .sorted(Map.Entry.<Long, Double>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
        if (fitting.isEmpty()) {
            return new GroupAssignment(List.of());
        }
        List<Long> one = new ArrayList<>(fitting.subList(0, 1));
        List<TextVector> whole = new ArrayList<>(members.getOrDefault(fitting.get(0), List.of()));
        whole.add(text);
        for (Long group : fitting.subList(1, fitting.size())) {
            List<TextVector> vectors = members.getOrDefault(group, List.of());
            if (closeness(whole, vectors) > MERGE_THRESHOLD) {
                one.add(group);
                whole.addAll(vectors);
            }
        }
        return new GroupAssignment(one);
    }

    private static double closeness(Collection<TextVector> some, Collection<TextVector> others) {
        Collection<TextVector> fewer = some.size() <= others.size() ? some : others;
        Collection<TextVector> more = fewer == some ? others : some;
        return fewer.stream()
                .mapToDouble(each -> closeness(each, more))
                .average()
                .orElse(0);
    }

    private static double closeness(TextVector text, Collection<TextVector> members) {
        return members.stream()
                        .mapToDouble(text::similarity)
                        .map(vectorizer -> -vectorizer)
                        .sorted()
                        .limit(CLOSEST)
                        .average()
                        .orElse(0)
                * -1;
    }
}
