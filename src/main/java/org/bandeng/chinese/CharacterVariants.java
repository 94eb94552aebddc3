package org.bandeng.chinese;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Expands a search text to simplified and traditional characters. Stored texts stay as they were written, so the query must vary. */
public final class CharacterVariants {

    private CharacterVariants() {}

    /** Returns all ways to write a character, itself included. */
    public static List<String> of(int codePoint) {
        String variants = Character.isBmpCodePoint(codePoint)
                ? TraditionalCharacters.variantsOf((char) codePoint)
                : Character.toString(codePoint);
        return variants.codePoints().mapToObj(Character::toString).toList();
    }

    /** Returns a regular expression that finds the literal text in any variants. Java and PostgreSQL both understand it. */
    public static String regex(String text) {
        return text.codePoints().mapToObj(CharacterVariants::regex).collect(Collectors.joining());
    }

    /** Returns what must lead the regular expression of a text such as 2号楼, so that it does not find 12号楼. Bare digits are found anywhere. */
    public static String startOfNumber(String text) {
        if (text.matches("(?s)[0-9]+[\\p{IsHan}#].*")) {
            return "(?<![0-9０-９])";
        }
        return text.matches("(?s)[一二三四五六七八九十].+") ? "(?<![二三四五六七八九十])" : "";
    }

    private static String regex(int codePoint) {
        List<String> variants = of(codePoint);
        return variants.size() > 1
                ? "[" + String.join("", variants) + "]"
                : variants.get(0).replaceAll("\\p{Punct}", "\\\\$0");
    }

    /** Whether a text contains the search text in any variants and any letter case. */
    public static boolean contains(String text, String searched) {
        return finder(searched).test(text);
    }

    /** Returns {@link #contains} as a test, for many texts. */
    public static Predicate<String> finder(String searched) {
        return Pattern.compile(
                        startOfNumber(searched) + regex(searched), Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                .asPredicate();
    }
}
