package org.bandeng.notification;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Turns words such as 明天 into dates, which stay true however long a message waits. */
final class RelativeDays {

    private static final Map<Character, Integer> OFFSETS = Map.of('昨', -1, '今', 0, '明', 1, '后', 2);
    private static final Map<Character, String> PARTS = Map.of('天', "", '早', "早上", '晚', "晚上");

    /** Words in quotation marks are what the reader is asked to type. */
    private static final Pattern DAY =
            Pattern.compile("“[^“”]{0,40}”|([昨今明][天早晚]|后天|[这下]周[一二三四五六日])([0-9]{1,2}月[0-9]{1,2}日)?");

    private static final Pattern BEFORE_DATE = Pattern.compile("[昨今明后]天(?=[0-9]{1,2}月[0-9]{1,2}日（周)");

    private RelativeDays() {}

    static boolean occurIn(String text) {
        return DAY.matcher(text).results().anyMatch(found -> found.group(1) != null);
    }

    static String toDates(String text, LocalDate written) {
        return DAY.matcher(text).replaceAll(found -> found.group(1) == null ? "$0" : date(found, written));
    }

    /** Shortens 明天11月24日（周二） to its date, and leaves all else. */
    static String withoutThoseBeforeDates(String text) {
        return BEFORE_DATE.matcher(text).replaceAll("");
    }

    private static String date(MatchResult found, LocalDate written) {
        if (found.group(2) != null) {
            return found.group(2);
        }
        LocalDate day = day(found.group(1), written);
        return day.getMonthValue() + "月" + day.getDayOfMonth() + "日"
                + PARTS.getOrDefault(found.group(1).charAt(1), "");
    }

    private static LocalDate day(String word, LocalDate written) {
        return word.contains("周")
                ? written.plusWeeks(word.startsWith("下") ? 1 : 0)
                        .with(DayOfWeek.of("一二三四五六日".indexOf(word.charAt(2)) + 1))
                : written.plusDays(OFFSETS.getOrDefault(word.charAt(0), 0));
    }
}
