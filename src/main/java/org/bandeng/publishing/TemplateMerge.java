package org.bandeng.publishing;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Merges {@code templates.yaml}. Every office with a real account has changed the id of each entry, which would conflict with any
 * entry that we remove. So the ids are taken out for the merge and put back by the entry's name.
 */
final class TemplateMerge {

    static final String FILE = "templates.yaml";

    private static final Pattern ID = Pattern.compile("(?m)^([\\w-]++):\\n {2}template: ([^\\n]++)");

    private TemplateMerge() {}

    /** Returns the merged text; empty after a conflict, or if one of the office's ids would be lost. */
    static Optional<String> merge(String base, String office, String shipped) {
        Map<String, String> before = ids(base);
        Map<String, String> own = ids(office).entrySet().stream()
                .filter(entry -> !entry.getValue().equals(before.get(entry.getKey())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return TextMerge.merge(base, withIds(office, before), shipped)
                .map(merged -> withIds(merged, own))
                .filter(merged -> ids(merged).values().containsAll(own.values()));
    }

    private static Map<String, String> ids(String text) {
        return ID.matcher(text)
                .results()
                .collect(Collectors.toMap(entry -> entry.group(1), entry -> entry.group(2), (first, second) -> first));
    }

    private static String withIds(String text, Map<String, String> ids) {
        return ID.matcher(text)
                .replaceAll(entry -> Matcher.quoteReplacement(
                        entry.group(1) + ":\n  template: " + ids.getOrDefault(entry.group(1), entry.group(2))));
    }
}
