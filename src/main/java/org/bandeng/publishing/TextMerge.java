package org.bandeng.publishing;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.diff.EditList;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;

/** Merges the office's changes to a file with ours. The base is the text that both started from. */
final class TextMerge {

    private TextMerge() {}

    /** Returns the text with both sides' changes; empty if both changed the same part. */
    static Optional<String> merge(String base, String office, String shipped) {
        if (YamlMerge.hasComments(base) && !YamlMerge.hasComments(office)) {
            // A form has written the file anew, and lines that happen to be equal would mislead.
            return YamlMerge.merge(base, office, shipped);
        }
        return LineMerge.merge(base, office, shipped).or(() -> YamlMerge.merge(base, office, shipped));
    }

    /** Merges lists whose order means nothing, such as examples. They cannot conflict. */
    static String mergeLists(String base, String office, String shipped) {
        return mergeLines(indented(base), indented(office), indented(shipped));
    }

    /** YAML would read an item with a deeper indentation as a part of the item before it. */
    private static String indented(String list) {
        return list.replaceAll("(?m)^ *- +", "  - ");
    }

    private static String mergeLines(String base, String office, String shipped) {
        Set<String> removed = new HashSet<>(base.lines().toList());
        office.lines().forEach(removed::remove);
        Set<String> known = Stream.concat(base.lines(), shipped.lines()).collect(Collectors.toCollection(HashSet::new));
        return Stream.concat(
                        shipped.lines().filter(line -> !removed.contains(line)),
                        office.lines().filter(line -> !known.contains(line)))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Removes what an editor on Windows changes without being asked. */
    static String normalized(String text) {
        return (text.startsWith("\uFEFF") ? text.substring(1) : text)
                .lines()
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the changed regions, as ranges of lines. */
    static EditList difference(String before, String after) {
        return new HistogramDiff().diff(RawTextComparator.DEFAULT, raw(before), raw(after));
    }

    static RawText raw(String text) {
        return new RawText(text.getBytes(StandardCharsets.UTF_8));
    }
}
