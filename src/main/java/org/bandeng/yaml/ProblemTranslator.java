package org.bandeng.yaml;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the messages of problems into Chinese. The log keeps the English ones, which are the keys of {@code problems_zh.tsv}. */
public final class ProblemTranslator {

    private static final Pattern ARGUMENT = Pattern.compile("\\{([1-9])}");
    private static final List<Translation> CATALOG = catalog();

    private record Translation(Pattern english, String chinese) {}

    private ProblemTranslator() {}

    /** Translates a message and any messages in its arguments. Returns it unchanged for English or if the catalog lacks it. */
    public static String translate(String message, Locale language) {
        if (language.getLanguage().equals("en")) {
            return message;
        }
        for (Translation each : CATALOG) {
            Matcher found = each.english.matcher(message);
            if (found.matches()) {
                return ARGUMENT.matcher(each.chinese)
                        .replaceAll(argument -> Matcher.quoteReplacement(
                                translate(found.group(Integer.parseInt(argument.group(1))), language)));
            }
        }
        return message;
    }

    /**
     * Loads the catalog. Formats that wrap another message come first. Longer formats come next, because a shorter one may
     * match part of them.
     */
    private static List<Translation> catalog() {
        try (InputStream file =
                Objects.requireNonNull(ProblemTranslator.class.getResourceAsStream("/problems_zh.tsv"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(line -> line.split("\t", 2))
                    .sorted(Comparator.comparingInt(
                            pair -> pair[0].startsWith("%s (") ? Integer.MIN_VALUE : -pair[0].length()))
                    .map(pair -> new Translation(
                            Pattern.compile(
                                    "^"
                                            + Pattern.quote(pair[0])
                                                    .replace("%s", "\\E(.*?)\\Q")
                                                    .replace("%d", "\\E(-?\\d+)\\Q")
                                                    .replace("%%", "%"),
                                    Pattern.DOTALL),
                            pair[1]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged translations cannot be read", e);
        }
    }
}
