package org.bandeng.dialog;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;

/**
 * The things that the reports of one script are about. They tell a broken slide from a broken bench in the same square.
 *
 * @param names the standard name of each word that residents use
 */
public record Subjects(Map<String, String> names) {

    /** The slide in 滑梯旁边的椅子 only says where the bench is. */
    private static final Pattern LANDMARK = Pattern.compile("的?(?:旁|边上|附近|对面|那[边儿里]|[前后][面头边])");

    /** Keeps the line in the offer short. */
    private static final int MAX_NAMED = 3;

    public Subjects {
        names = Map.copyOf(names);
    }

    /** Reads one subject from each line. Spaces separate its words, and the first word is its standard name. */
    public static Subjects of(List<String> lines) {
        Map<String, String> names = new HashMap<>();
        for (String line : lines) {
            List<String> words = List.of(line.strip().split("(?U)\\s+"));
            words.stream().filter(word -> !word.isEmpty()).forEach(word -> names.putIfAbsent(word, words.get(0)));
        }
        return new Subjects(names);
    }

    /** Returns the standard names of the first three subjects in a text, in order. Of overlapping words, the longest counts. */
    public Set<String> namedIn(String text) {
        Set<String> named = new LinkedHashSet<>();
        int at = 0;
        while (at < text.length() && named.size() < MAX_NAMED) {
            String word = longestWordAt(text, at);
            at += Math.max(1, word.length());
            if (!word.isEmpty()
                    && !LANDMARK.matcher(text).region(at, text.length()).lookingAt()) {
                named.add(names.get(word));
            }
        }
        return named;
    }

    /**
     * Returns the standard name of the thing that a report is about; empty if it names none. A doorway only says where it is, and so
     * does a subject before 的: 单元门口有个长椅, 大厅外面的路灯.
     */
    public String firstIn(String text) {
        return Clauses.of(text.replace("门口", "口")).stream()
                .flatMap(clause -> Stream.of(clause.substring(clause.indexOf('的') + 1), clause))
                .flatMap(words -> namedIn(words).stream())
                .findFirst()
                .orElse("");
    }

    private String longestWordAt(String text, int at) {
        return names.keySet().stream()
                .filter(word -> text.startsWith(word, at))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    /** Returns whether two reports are about different things. A report that names no subject may be about anything. */
    public static boolean differ(Set<String> one, Set<String> other) {
        return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other);
    }
}
