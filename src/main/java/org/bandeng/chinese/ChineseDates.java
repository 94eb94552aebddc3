package org.bandeng.chinese;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats colloquial Chinese dates. */
public final class ChineseDates {

    private static final String WEEKDAYS = "一二三四五六日";
    private static final String N = "[0-9一二两三四五六七八九十]{1,3}";

    /** 12月30日前, 下周五, 三周内, 月底, 明天. */
    public static final Pattern DAY = Pattern.compile("(?:(?<year>明年)?(?<month>" + N + "|下个?)月(?:(?<day>" + N
            + ")[日号]?|底)|(?<![每上]个?)(?<next>下{1,2}个?|这个?|本)?(?:周|星期|礼拜)(?<weekday>[一二三四五六日天])(?!次)"
            + "|(?<![每0-9一二两三四五六七八九十周期拜])(?:[一两三四五六七八](?=[两三四五六七八九][天周个]))?(?<count>" + N
            + "|半)(?<unit>天|周|个?星期|个?礼拜|个月)(?!.次)|(?<word>今天|明天|大?后天|月底|年底))(?:[之以]?[前内])?");

    private ChineseDates() {}
    /** Returns the last date mentioned in the text, relative to today. Returns empty if there is none or a date is invalid. */
    public static Optional<LocalDate> find(String words, LocalDate today) {
        Matcher found = DAY.matcher(Normalizer.normalize(words, Normalizer.Form.NFKC));
        LocalDate day = null;
        try {
            while (found.find()) {
                day = read(found, today);
            }
        } catch (DateTimeException e) {
            return Optional.empty();
        }
        return Optional.ofNullable(day);
    }

    private static LocalDate read(Matcher found, LocalDate today) {
        if (found.group("month") != null) {
            LocalDate month = found.group("month").startsWith("下")
                    ? today.plusMonths(1)
                    : today.plusYears(found.group("year") == null ? 0 : 1)
                            .withMonth(ChineseNumerals.parse(found.group("month")));
            LocalDate day = month.withDayOfMonth(
                    found.group("day") == null ? month.lengthOfMonth() : ChineseNumerals.parse(found.group("day")));
            return day.isBefore(today) ? day.plusYears(1) : day;
        }
        if (found.group("weekday") != null) {
            DayOfWeek weekday =
                    DayOfWeek.of(WEEKDAYS.indexOf(found.group("weekday").replace('天', '日')) + 1);
            int weeks = String.valueOf(found.group("next")).lastIndexOf('下') + 1;
            return weeks > 0 ? today.plusWeeks(weeks).with(weekday) : today.with(TemporalAdjusters.nextOrSame(weekday));
        }
        if (found.group("count") != null) {
            long days = switch (found.group("unit")) {
                case "天" -> 1;
                case "个月" -> 30;
                default -> 7;
            };
            return today.plusDays(
                    found.group("count").equals("半") ? days / 2 : days * ChineseNumerals.parse(found.group("count")));
        }
        return switch (found.group("word")) {
            case "今天" -> today;
            case "明天" -> today.plusDays(1);
            case "后天" -> today.plusDays(2);
            case "月底" -> today.with(TemporalAdjusters.lastDayOfMonth());
            case "年底" -> today.with(TemporalAdjusters.lastDayOfYear());
            default -> today.plusDays(3);
        };
    }

    /** Formats as 周三. */
    public static String format(DayOfWeek weekday) {
        return "周" + WEEKDAYS.charAt(weekday.getValue() - 1);
    }
    /** Formats as 12月5日（周六）. */
    public static String format(LocalDate day) {
        return "%d月%d日（%s）".formatted(day.getMonthValue(), day.getDayOfMonth(), format(day.getDayOfWeek()));
    }
    /** Formats as 12月5日（周六）9:00. */
    public static String format(LocalDateTime time) {
        return "%s%d:%02d".formatted(format(time.toLocalDate()), time.getHour(), time.getMinute());
    }
}
