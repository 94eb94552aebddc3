package org.bandeng.chinese;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decodes the codes that WeChat sends for its emoticons: {@code /::)}, {@code [Smile]}, {@code [握手]}. */
final class EmoticonCodes {

    private static final Map<String, String> THUMBS = Map.of(
            "/:strong",
            "👍",
            "/:mmstrong",
            "👍",
            "[强]",
            "👍",
            "[thumbsup]",
            "👍",
            "[strong]",
            "👍",
            "/:weak",
            "👎",
            "/:mmweak",
            "👎",
            "[弱]",
            "👎",
            "[thumbsdown]",
            "👎",
            "[weak]",
            "👎");

    private static final Set<String> CODES = Stream.concat(
                    THUMBS.keySet().stream(),
                    ResourceLines.of("/chinese/emoticons.txt").stream().flatMap(line -> Arrays.stream(line.split(" "))))
            .map(EmoticonCodes::key)
            .collect(Collectors.toUnmodifiableSet());

    /** A link is matched as a whole, so that nothing inside it counts as a code. */
    private static final Pattern CANDIDATE =
            Pattern.compile(MessageText.LINK + "|\\[[^\\[\\]\\n]{1,16}]|" + slashCodes(), Pattern.CASE_INSENSITIVE);

    /** Marks where a code was, until the blanks around it are joined. */
    private static final String GAP = "\uFFFF";

    private static final TextPattern GAPS = TextPattern.compile(" ?" + GAP + "[ " + GAP + "]*+");

    private EmoticonCodes() {}

    /** Turns thumbs into emoji, because they are ratings. Other codes become a blank, because they often end a clause. */
    static String decode(String text) {
        String marked = CANDIDATE.matcher(text).replaceAll(EmoticonCodes::replacement);
        return GAPS.replaceAll(marked, " ");
    }

    private static String replacement(MatchResult candidate) {
        String code = key(candidate.group());
        return CODES.contains(code) ? THUMBS.getOrDefault(code, GAP) : Matcher.quoteReplacement(candidate.group());
    }

    private static String key(String code) {
        return code.toLowerCase(Locale.ROOT).replace(" ", "").replace('！', '!');
    }

    /** These codes have no end mark, so the longest one must be tried first. */
    private static String slashCodes() {
        List<String> endings = CODES.stream()
                .filter(code -> code.startsWith("/:"))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(code -> Pattern.quote(code.substring(2)))
                .toList();
        return "/:(?:" + String.join("|", endings) + ")";
    }
}
