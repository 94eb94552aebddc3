package org.bandeng.inbox;

import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.chinese.CharacterVariants;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.TypedNumber;

/** Normalizes the search text that staff enter. Pure. */
public final class SearchText {

    private static final int MAX_LENGTH = 100;

    private SearchText() {}

    /** Converts full-width digits and letters to half-width, and reduces 编号 1820, #1820 and 1820号 to 1820. */
    public static String normalize(String typed) {
        String narrow = Pattern.compile("[０-９Ａ-Ｚａ-ｚ＃＋－\\u3000]+")
                .matcher(typed.replace("\0", ""))
                .replaceAll(wide -> Normalizer.normalize(wide.group(), Normalizer.Form.NFKC))
                .strip();
        String text = Excerpt.start(narrow, MAX_LENGTH);
        String digits = TypedNumber.digits(text);
        // A short number with a word behind it, such as 3号, names a place.
        return digits.matches("[0-9]+") && (digits.length() > 3 || text.endsWith(digits)) ? digits : text;
    }

    /** Whether a name contains the search text, in simplified or traditional characters. */
    public static boolean isIn(String name, String text) {
        return CharacterVariants.contains(name, text);
    }

    /** Returns a regular expression for the text in simplified or traditional characters. It allows the separators of number plates and telephone numbers anywhere. */
    static String regex(String text) {
        return CharacterVariants.startOfNumber(text)
                + text.replaceAll("(?<=.)[-·.\\s]", "")
                        .codePoints()
                        .mapToObj(Character::toString)
                        .map(SearchText::variants)
                        .collect(Collectors.joining("[-·. ]?"));
    }

    /**
     * Returns LIKE patterns of which every match of {@link #regex} fits one. They cost a fraction of it, and spare it most
     * rows. They ask for the Chinese characters that have one form, else for one character in all its forms.
     */
    static List<String> likePatterns(String text) {
        List<List<String>> characters = text.codePoints()
                .filter(each -> Character.isIdeographic(each) || (each >= '0' && each <= '9'))
                .mapToObj(each -> each <= '9'
                        ? List.of(Character.toString(each), Character.toString(each - '0' + '０'))
                        : CharacterVariants.of(each))
                .toList();
        String fixed = characters.stream()
                .filter(forms -> forms.size() == 1)
                .map(forms -> forms.get(0))
                .collect(Collectors.joining("%"));
        // Telephone numbers and plates begin alike, so the last character says more than the first.
        List<String> wanted =
                fixed.isEmpty() && !characters.isEmpty() ? characters.get(characters.size() - 1) : List.of(fixed);
        return wanted.stream().map(part -> "%" + part + "%").toList();
    }

    /** Residents type full-width digits, too. */
    private static String variants(String character) {
        return character.matches("[0-9]")
                ? "[" + character + (char) ('０' + Integer.parseInt(character)) + "]"
                : CharacterVariants.regex(character);
    }
}
