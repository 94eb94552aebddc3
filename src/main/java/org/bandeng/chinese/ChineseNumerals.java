package org.bandeng.chinese;

/** Parses Chinese numerals below a thousand: 三, 十二, 二百五, 五零一. */
public final class ChineseNumerals {

    /** A regular expression for one digit of a building, a unit or a floor. */
    public static final String NUMBER = "[0-9一二三四五六七八九十]";

    private static final String DIGITS = "零一二三四五六七八九";

    private ChineseNumerals() {}

    /** Returns the value of a Chinese numeral. */
    public static long value(String numeral) {
        String plain = numeral.replace('两', '二').replace('〇', '零');
        if (!plain.contains("十") && !plain.contains("百")) {
            return plain.chars().mapToLong(DIGITS::indexOf).reduce(0, (sum, digit) -> sum * 10 + digit);
        }
        long sum = 0;
        long digit = 0;
        for (char sign : plain.toCharArray()) {
            if (sign == '百' || sign == '十') {
                sum += Math.max(digit, 1) * (sign == '百' ? 100 : 10);
                digit = 0;
            } else {
                digit = DIGITS.indexOf(sign);
            }
        }
        // 二百五 leaves out its last unit.
        return sum + (plain.matches(".*百.") ? digit * 10 : digit);
    }

    /** Parses Arabic digits or a Chinese numeral. */
    public static int parse(String text) {
        return text.matches("[0-9]+") ? Integer.parseInt(text) : (int) value(text);
    }
}
