package org.bandeng.nlu;

import java.text.Normalizer;
import java.util.Locale;
import org.bandeng.chinese.ChineseNumerals;
import org.bandeng.chinese.TextPattern;

/** Converts numbers in a message to ASCII digits: 3, ３, 三, 十二, 二十一. */
public final class ChineseNumbers {

    /** Matches only numerals in addresses: 三 in 三号楼, but not in 三天了. */
    private static final TextPattern NUMERAL = TextPattern.compile("([零〇一二两三四五六七八九十百]{1,5})(?=号|栋|幢|座|单元|层|楼|室|期)");

    private static final TextPattern TIME = TextPattern.compile(
            "[零〇一二两三四五六七八九十]++(?=点|月|日|号|天|周|个?小时|分钟|分)|(?<=点)[零〇一二两三四五六七八九十]+|(?<=周|星期|礼拜)[一二三四五六]");

    private static final TextPattern AFTER_WEEKDAY =
            TextPattern.compile("(?<=(?:周|星期|礼拜)[一二三四五六])(?=[0-9一二两三四五六七八九十]{1,2}[点:])");

    private ChineseNumbers() {}

    /** Converts the text to half-width lower case and its address numerals to digits. */
    public static String toDigits(String text) {
        String narrow = Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return NUMERAL.matcher(narrow).replaceAll(numeral -> String.valueOf(ChineseNumerals.value(numeral.group(1))));
    }

    /** Converts the text to half-width and its date and time numerals to digits. */
    public static String timesInDigits(String text) {
        // 周五十点 has no fifty.
        String narrow = AFTER_WEEKDAY.replaceAll(Normalizer.normalize(text, Normalizer.Form.NFKC), "的");
        return TIME.matcher(narrow).replaceAll(numeral -> String.valueOf(ChineseNumerals.value(numeral.group())));
    }

    /** Converts a Chinese numeral to digits. Returns digits unchanged. */
    public static String digits(String number) {
        return number.matches("[0-9]+") ? number : String.valueOf(ChineseNumerals.value(number));
    }
}
