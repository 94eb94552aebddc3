package org.bandeng.knowledge.document;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.ResourceLines;

/** The sections of {@code promises.txt}, whose comments explain them. */
enum PromiseWords {
    HARMLESS,
    PROMISES,
    CLAIMS,
    MATTERS,
    DENIALS,
    FILLERS;

    private static final Pattern HEADING = Pattern.compile("\\[([a-z]+)]");
    private static final Pattern DEFINITION = Pattern.compile("([A-Z]+) = (.+)");
    private static final Pattern REFERENCE = Pattern.compile("\\{([A-Z]+)}");
    private static final Map<PromiseWords, List<Pattern>> LINES = read();

    /** Stands where words were taken out, so that their neighbours do not join. */
    private static final String GAP = "_";

    boolean occursIn(String text) {
        return matchesIn(text).findAny().isPresent();
    }

    Stream<String> matchesIn(String text) {
        return lines().stream().flatMap(line -> line.matcher(text).results()).map(MatchResult::group);
    }

    /** Names the lines that match. A line has another name where its word is denied. */
    Set<String> linesIn(String text) {
        return lines().stream()
                .flatMap(line -> line.matcher(text)
                        .results()
                        .map(match -> DENIALS.occursIn(text.substring(0, match.start())) + line.pattern()))
                .collect(Collectors.toSet());
    }

    String removeFrom(String text) {
        String rest = text;
        for (Pattern line : lines()) {
            rest = line.matcher(rest).replaceAll(GAP);
        }
        return rest;
    }

    private List<Pattern> lines() {
        return Objects.requireNonNull(LINES.get(this), name());
    }

    private static Map<PromiseWords, List<Pattern>> read() {
        Map<PromiseWords, List<Pattern>> sections = new HashMap<>();
        Map<String, String> definitions = new HashMap<>();
        List<Pattern> section = new ArrayList<>();
        for (String line : ResourceLines.of("/chinese/promises.txt")) {
            Matcher heading = HEADING.matcher(line);
            Matcher definition = DEFINITION.matcher(line);
            if (heading.matches()) {
                section = new ArrayList<>();
                sections.put(valueOf(heading.group(1).toUpperCase(Locale.ROOT)), section);
            } else if (definition.matches()) {
                definitions.put(definition.group(1), "(?:" + expand(definition.group(2), definitions) + ")");
            } else {
                section.add(Pattern.compile(expand(line, definitions)));
            }
        }
        return sections;
    }

    private static String expand(String line, Map<String, String> definitions) {
        return REFERENCE
                .matcher(line)
                .replaceAll(name ->
                        Matcher.quoteReplacement(Objects.requireNonNull(definitions.get(name.group(1)), name.group())));
    }
}
