package org.bandeng.chinese;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds a flat in any spelling: 2-2-601, 2号楼2单元601 or 二栋二单元601室.
 *
 * @param regex a regular expression that both Java and PostgreSQL read
 * @param room the one part that every spelling shares
 */
public record FlatPattern(String regex, String room) {

    private static final String SEPARATOR = "(?:号楼|单元|[-—–#栋幢座楼门号 ])";
    private static final Pattern FLAT =
            Pattern.compile("(\\p{IsHan}{0,20}?)(%1$s{1,3}|[A-Za-z][0-9]{0,2})%2$s(?:(%1$s{1,2})%2$s)?([0-9]{3,4})[室号]?"
                    .formatted(ChineseNumerals.NUMBER, SEPARATOR));

    /** Returns the pattern; empty unless the whole text is a flat's address. */
    public static Optional<FlatPattern> of(String text) {
        return Optional.of(FLAT.matcher(text))
                .filter(Matcher::matches)
                .map(flat -> new FlatPattern(
                        (flat.group(1).isEmpty() ? "" : flat.group(1) + "[^0-9]{0,6}") + "(?<![0-9])"
                                + part(flat.group(2))
                                + (flat.group(3) == null ? "(?:[0-9]" + SEPARATOR + ")?" : part(flat.group(3)))
                                + flat.group(4) + "(?![0-9])",
                        flat.group(4)));
    }

    public boolean isIn(String text) {
        return text.contains(room)
                && Pattern.compile(regex, Pattern.CASE_INSENSITIVE)
                        .matcher(text)
                        .find();
    }

    /** An office may have named its buildings with Chinese numerals. */
    private static String part(String typed) {
        String digits = typed.matches("\\p{IsHan}+") ? String.valueOf(ChineseNumerals.value(typed)) : typed;
        String numeral = digits.matches("[1-9]") ? "|(?<!十)" + "一二三四五六七八九".charAt(Integer.parseInt(digits) - 1) : "";
        return "(?:" + digits + numeral + ")" + SEPARATOR;
    }
}
