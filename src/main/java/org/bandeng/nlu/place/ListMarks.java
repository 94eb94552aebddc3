package org.bandeng.nlu.place;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bandeng.chinese.TextPattern;
import org.bandeng.nlu.ChineseNumbers;

/** Finds the marks of a numbered list, which are no buildings: 二、5号楼, 2.10号楼, ①3号楼. */
public final class ListMarks {

    private static final String NUMERALS = "123456789一二三四五六七八九";
    private static final String SIGNS = "、.．,，)）";
    private static final TextPattern MARK = TextPattern.compile(
            "(?<![0-9a-zA-Z一二三四五六七八九十、.．/-])([" + NUMERALS + "])([" + SIGNS + "])(?![0-9]{1,2}[./][0-9])");

    private static final TextPattern CIRCLED = TextPattern.compile("[①-⒛]");
    private static final Pattern BUILDING = Pattern.compile(" ?([0-9]{1,3})(?:号楼|[栋幢座#])( ?[0-9一二三四五六]单元)?");

    /** The marks of 1、2、3号楼 stand closer together than the points of a list. */
    private static final int SHORTEST_POINT = 4;

    /** Each mark is compared with every other. */
    private static final int MAX_MARKS = 20;

    private ListMarks() {}

    /** Replaces the marks with blanks, so that the rest of the text stays where it is. */
    public static String blankOut(String text) {
        if (!hasNumeralBeforeSign(text)) {
            return CIRCLED.replaceAll(text, " ");
        }
        List<MatchResult> marks = MARK.matcher(text).results().limit(MAX_MARKS).toList();
        StringBuilder rest = new StringBuilder(CIRCLED.replaceAll(text, " "));
        marks.stream()
                .filter(mark -> isMarkByItself(mark, text)
                        || marks.stream().anyMatch(other -> precedes(mark, other) || precedes(other, mark)))
                .forEach(mark -> rest.replace(mark.start(), mark.end(), "  "));
        return rest.toString();
    }

    /** Much quicker than the pattern, which looks behind every character. */
    private static boolean hasNumeralBeforeSign(String text) {
        for (int i = 1; i < text.length(); i++) {
            if (SIGNS.indexOf(text.charAt(i)) >= 0 && NUMERALS.indexOf(text.charAt(i - 1)) >= 0) {
                return true;
            }
        }
        return false;
    }

    private static boolean precedes(MatchResult one, MatchResult next) {
        return number(next) == number(one) + 1 && next.start() - one.end() >= SHORTEST_POINT;
    }

    /** A list of buildings keeps to one kind of numeral, and has a full stop only between neighbours: 3.4号楼. */
    private static boolean isMarkByItself(MatchResult mark, String text) {
        var building = BUILDING.matcher(text).region(mark.end(), text.length());
        if (!building.lookingAt()) {
            return false;
        }
        boolean neighbours = Integer.parseInt(building.group(1)) == number(mark) + 1 && building.group(2) == null;
        return !Character.isDigit(mark.group(1).charAt(0)) || (".．".contains(mark.group(2)) && !neighbours);
    }

    private static int number(MatchResult mark) {
        return Integer.parseInt(ChineseNumbers.digits(mark.group(1)));
    }
}
