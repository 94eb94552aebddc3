package org.bandeng.chinese;

import java.util.List;
import java.util.regex.Pattern;

/** Joins a telephone number whose pauses a recognizer has written as punctuation: 138，0000，3333. */
final class DictatedNumbers {

    private static final String DIGIT = "[0-9零〇幺一二三四五六七八九]";
    private static final String PAUSE = "[，,、。 ]{1,2}";

    /** A mobile number in its usual groups may stand beside other numbers. Any other must fill its run of digits. */
    private static final List<Pattern> FORMS = List.of(
            Pattern.compile("(?<!%1$s)[1一幺]%1$s{2}%2$s%1$s{4}%2$s%1$s{4}(?!%1$s)".formatted(DIGIT, PAUSE)),
            Pattern.compile("(?<!%1$s)%1$s{3,8}+(?:%2$s%1$s{3,8}+){1,9}+(?!%1$s)".formatted(DIGIT, PAUSE)));

    /** Both forms have this. Most messages do not, and it is far cheaper to look for. */
    private static final TextPattern GROUP = TextPattern.compile(PAUSE + DIGIT + "{3}");

    private static final Pattern WHOLE_NUMBER = Pattern.compile("1[3-9][0-9]{9}|0[1-9][0-9]{1,2}[2-9][0-9]{6,7}");

    /** 1301、1302、501 are three flats. */
    private static final Pattern FLATS = Pattern.compile("(?:[0-9]{1,2}(?:0[1-9]|1[0-9])(?:" + PAUSE + "|$)){3,4}");

    /** Blanks are how people type a number, and every reader knows them. */
    private static final Pattern TYPED = Pattern.compile("[0-9 ]+");

    private DictatedNumbers() {}

    static String join(String text) {
        if (!GROUP.occursIn(text)) {
            return text;
        }
        String joined = text;
        for (Pattern form : FORMS) {
            joined = form.matcher(joined).replaceAll(found -> joinGroups(found.group()));
        }
        return joined;
    }

    private static String joinGroups(String groups) {
        String written = toDigits(groups);
        String number = written.replaceAll(PAUSE, "");
        return WHOLE_NUMBER.matcher(number).matches()
                        && !FLATS.matcher(written).matches()
                        && !TYPED.matcher(groups).matches()
                ? number
                : groups;
    }

    /** Writes each numeral as a digit, and keeps all other characters. */
    static String toDigits(String spoken) {
        StringBuilder digits = new StringBuilder();
        for (char sign : spoken.replace('幺', '一').replace('〇', '零').toCharArray()) {
            int value = "零一二三四五六七八九".indexOf(sign);
            digits.append(value < 0 ? sign : Character.forDigit(value, 10));
        }
        return digits.toString();
    }
}
