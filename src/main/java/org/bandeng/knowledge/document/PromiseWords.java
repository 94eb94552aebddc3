package org.bandeng.knowledge.document;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.ResourceLines;

/** The sections of {@code promises.txt}, whose comments explain them. */
final class PromiseWords {

    private static final Pattern HEADING = Pattern.compile("\\[([a-z ]+)]");
    private static final Pattern DEFINITION = Pattern.compile("([A-Z]+) = (.+)");
    private static final Pattern REFERENCE = Pattern.compile("\\{([A-Z]+)}");

    private final Map<String, String> definitions = new HashMap<>();
    private final Map<String, List<Pattern>> sections = new HashMap<>();

    PromiseWords() {
        List<Pattern> section = new ArrayList<>();
        for (String line : ResourceLines.of("/chinese/promises.txt")) {
            Matcher heading = HEADING.matcher(line);
            Matcher definition = DEFINITION.matcher(line);
            if (heading.matches()) {
                section = sections.computeIfAbsent(heading.group(1), _ -> new ArrayList<>());
            } else if (definition.matches()) {
                definitions.put(definition.group(1), "(?:" + expanded(definition.group(2)) + ")");
            } else {
                section.add(Pattern.compile(expanded(line)));
            }
        }
    }

    List<Pattern> section(String name) {
        return List.copyOf(Objects.requireNonNull(sections.get(name), name));
    }

    private String expanded(String line) {
        return REFERENCE
                .matcher(line)
                .replaceAll(name ->
                        Matcher.quoteReplacement(Objects.requireNonNull(definitions.get(name.group(1)), name.group())));
    }
}
