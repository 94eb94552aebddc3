package org.bandeng.nlu;

import java.text.Normalizer;
import java.util.Locale;
import org.bandeng.chinese.TextPattern;

/** Normalizes messages by removing irrelevant differences in writing. */
public final class PlainText {

    /** An anonymised place name, as in published petitions: A市B3县. */
    private static final TextPattern ANONYMOUS = TextPattern.compile("[A-Za-z][0-9]*(市|县|省|镇|区(?!域))");

    private static final TextPattern ADDRESS =
            TextPattern.compile("(?:[0-9a-z一二三四五六七八九十]{1,3}(?:号楼|栋|幢|座|单元|号院))+(?:[0-9]{3,4}室?)?");

    /** Links, e-mail addresses and WeChat's emoticon codes such as [Smile]. */
    private static final TextPattern CODES = TextPattern.compile(
            "(?i)(?:https?://|www\\.)[!-~]++|[a-z0-9._+-]{1,64}+@[a-z0-9.-]++|\\[(?:[a-z !]{1,20}|\\p{IsHan}{1,3})]");

    /** One Chinese character says about as much as so many letters of an alphabet. */
    private static final int FOREIGN_LETTERS_PER_CHARACTER = 3;

    private PlainText() {}

    /** Removes what is not the resident's own words. */
    public static String withoutCodes(String text) {
        return hasAny(text, ":.@[") ? CODES.replaceAll(text, " ") : text;
    }

    /** Keeps only letters and digits, in half-width lower case. */
    public static String of(String text) {
        if (isOnlyHan(text)) {
            return text;
        }
        String narrow = toHalfWidth(text).toLowerCase(Locale.ROOT);
        String named = ANONYMOUS.replaceAll(narrow, "");
        StringBuilder plain = new StringBuilder(named.length());
        for (int i = 0; i < named.length(); ) {
            int sign = named.codePointAt(i);
            if (Character.isLetterOrDigit(sign) || Character.getType(sign) == Character.LETTER_NUMBER) {
                plain.appendCodePoint(sign);
            }
            i += Character.charCount(sign);
        }
        return plain.toString();
    }

    /** Normalizes the text and removes building and room numbers, which do not affect its meaning. */
    public static String withoutAddress(String text) {
        return ADDRESS.replaceAll(of(text), "");
    }

    /** Returns whether the text is mostly in another script than Chinese. OK, a plate or WIFI坏了 is not. */
    public static boolean isForeign(String text) {
        String plain = withoutAddress(withoutCodes(text));
        long chinese = plain.codePoints().filter(Character::isIdeographic).count();
        long others = plain.codePoints().filter(Character::isLetter).count() - chinese;
        return others > FOREIGN_LETTERS_PER_CHARACTER * Math.max(1, chinese);
    }

    /** Such a text is plain already. Most are, because the models normalize each other's input again. */
    private static boolean isOnlyHan(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '一' || text.charAt(i) > '龥') {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the text has one of the characters. Much quicker than a pattern. */
    public static boolean hasAny(String text, String characters) {
        for (int i = 0; i < characters.length(); i++) {
            if (text.indexOf(characters.charAt(i)) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Converts full-width characters to half-width. */
    public static String toHalfWidth(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }
}
