package org.bandeng.nlu.time;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.jspecify.annotations.Nullable;

/** Resolves day expressions to dates, relative to the time of the message. */
final class DayResolver {

    private static final Map<String, Integer> RELATIVE = Map.ofEntries(
            Map.entry("大后天", 3),
            Map.entry("后天", 2),
            Map.entry("明天", 1),
            Map.entry("明日", 1),
            Map.entry("明", 1),
            Map.entry("今天", 0),
            Map.entry("今日", 0),
            Map.entry("当天", 0),
            Map.entry("今", 0),
            Map.entry("昨天", -1),
            Map.entry("昨日", -1),
            Map.entry("昨", -1),
            Map.entry("前天", -2),
            Map.entry("前", -2),
            Map.entry("大前天", -3));

    /** Matches an expression for one or several days. */
    static final String DAYS =
            "大后天|大前天|后天|前天|明[天日]|昨[天日]|今[天日]|当天|(?<![说声聪])明(?=早|晚|夜)|(?<![目以之提])前(?=晚|夜)|[今昨](?=早|晚|夜)"
                    + "|(?<!1|一)(?:上上?个?|下下?个?|这个?|本)?(?:周|星期|礼拜)(?:[1-6日天](?!周|直|般)|末)"
                    + "|(?:上个?|下个?|这个?|本)月(?:[0-9]{1,2}[日号])?|(?:上个?|下个?|这个?|本)(?:周|星期|礼拜)"
                    + "|(?:[0-9]{1,2}月)[0-9]{1,2}(?:[日号]|(?![0-9]))"
                    + "|(?<=[到至])[0-9]{1,2}[日号](?!楼|院|桩|车|线|门|机|单元|房|库)"
                    // A bare 3号 is a date only before certain words. 3号公寓, 5号泵房 and 2号井盖 are not dates.
                    + "|(?<![0-9每月])[0-9]{1,2}[日号](?=$|[^\\p{IsHan}0-9A-Za-z楼]|凌晨|清|早|上午|中午|下午|傍晚|晚|夜|半夜|深夜|[0-9]{1,2}[点:：]|的|那天|前|后|之|"
                    + "开|停|来|去|(?:到|至)(?![0-9]{1,2}号?(?:楼|栋|幢|单元|桩|门))|起|就|要|会|能|有|没|在|报|交|办|搬|我|你|他|是|说|又|也|都|吗|呢|吧|选|发|收)"
                    + "|[0-9]{1,3}(?:天|个?星期|周)(?:前|以前|之前|后|以后|之后)"
                    + "|(?:前|这|最近|近)几天|这[2两]天|周末";

    private static final TextPattern WEEK = TextPattern.compile("(上上?|下下?|这|本)?个?(?:周|星期|礼拜)([1-6日天末])?");
    private static final TextPattern MONTH = TextPattern.compile("(上|下|这|本)个?月(?:([0-9]{1,2})[日号])?");
    private static final TextPattern DATE = TextPattern.compile("(?:([0-9]{1,2})月)?([0-9]{1,2})[日号]?");
    private static final TextPattern AGO = TextPattern.compile("([0-9]{1,3})(天|个?星期|周)(.+)");

    /** Words that indicate the past. */
    private static final TextPattern PAST = TextPattern.compile("了|过(?!来|去)|那天|没人|一直");

    /** Words of an appointment: 那就周五好了, 灯坏了，周五来修吧. */
    private static final TextPattern APPOINTMENT = TextPattern.compile("就.{2,6}(?<![修弄换])好了$|一直在家(?!等)|来.{0,3}吧");

    private final LocalDateTime now;
    private final boolean past;

    /** @param text the whole message, which decides whether 周五 is the last or the next Friday */
    DayResolver(LocalDateTime now, String text) {
        this.now = now;
        this.past = PAST.occursIn(text) && !APPOINTMENT.occursIn(text);
    }

    /**
     * A range of days; the end is exclusive.
     *
     * @param open whether it ends at the time of the message
     */
    record Days(LocalDate from, LocalDate to, boolean open) {
        static Days of(LocalDate day) {
            return new Days(day, day.plusDays(1), false);
        }
    }

    /** Whether the message describes the past. */
    boolean isPast() {
        return past;
    }

    LocalDate today() {
        return now.toLocalDate();
    }

    /** @param before the date mentioned just before, as in 12月3号到5号; may be null */
    Optional<Days> days(String said, @Nullable LocalDate before) {
        Integer relative = RELATIVE.get(said);
        if (relative != null) {
            return Optional.of(Days.of(today().plusDays(relative)));
        }
        if (said.endsWith("几天")) {
            return Optional.of(new Days(today().minusDays(3), today().plusDays(1), true));
        }
        if (said.matches("这[2两]天")) {
            return Optional.of(new Days(today().minusDays(1), today().plusDays(1), true));
        }
        Matcher ago = AGO.matcher(said);
        if (ago.matches()) {
            long days = Long.parseLong(ago.group(1)) * (ago.group(2).equals("天") ? 1 : 7);
            return Optional.of(Days.of(today().plusDays(ago.group(3).contains("前") ? -days : days)));
        }
        Matcher week = WEEK.matcher(said);
        if (week.matches()) {
            return Optional.of(week(week.group(1), week.group(2), before));
        }
        Matcher month = MONTH.matcher(said);
        if (month.matches()) {
            return month(month.group(1), month.group(2));
        }
        Matcher date = DATE.matcher(said);
        return date.matches() ? date(date.group(1), date.group(2), before) : Optional.empty();
    }

    private Days week(@Nullable String which, @Nullable String day, @Nullable LocalDate before) {
        LocalDate thisMonday = today().with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
        LocalDate monday = thisMonday.plusWeeks(which == null ? 0 : which.lastIndexOf('下') - which.lastIndexOf('上'));
        if (day == null) {
            return new Days(monday, monday.plusWeeks(1), false);
        }
        if (day.equals("末")) {
            return new Days(monday.plusDays(5), monday.plusWeeks(1), false);
        }
        DayOfWeek meant = dayOfWeek(day);
        if (which == null && before != null) {
            return Days.of(before.with(TemporalAdjusters.nextOrSame(meant)));
        }
        if (which != null) {
            return Days.of(monday.with(TemporalAdjusters.nextOrSame(meant)));
        }
        return Days.of(
                today().with(past ? TemporalAdjusters.previousOrSame(meant) : TemporalAdjusters.nextOrSame(meant)));
    }

    static DayOfWeek dayOfWeek(String said) {
        return "日天".contains(said) ? DayOfWeek.SUNDAY : DayOfWeek.of(Integer.parseInt(said));
    }

    private Optional<Days> month(String which, @Nullable String day) {
        LocalDate first = today().withDayOfMonth(1).plusMonths("上".equals(which) ? -1 : "下".equals(which) ? 1 : 0);
        if (day == null) {
            return Optional.of(new Days(first, first.plusMonths(1), false));
        }
        int number = Integer.parseInt(day);
        return number < 1 || number > first.lengthOfMonth()
                ? Optional.empty()
                : Optional.of(Days.of(first.withDayOfMonth(number)));
    }

    /**
     * Resolves a date. Without a month, takes the nearest match in the previous, current or next month. After another date,
     * takes the next match.
     */
    private Optional<Days> date(@Nullable String month, String day, @Nullable LocalDate before) {
        int dayNumber = Integer.parseInt(day);
        LocalDate near = before == null ? today() : before;
        Stream<YearMonth> months = month == null
                ? IntStream.rangeClosed(-1, 1).mapToObj(YearMonth.from(near)::plusMonths)
                : IntStream.rangeClosed(near.getYear() - 1, near.getYear() + 1)
                        .filter(year -> ChronoField.MONTH_OF_YEAR.range().isValidValue(Long.parseLong(month)))
                        // In December, 1月5日 means next year.
                        .mapToObj(year -> YearMonth.of(year, Integer.parseInt(month)));
        return months.filter(each -> each.isValidDay(dayNumber))
                .map(each -> each.atDay(dayNumber))
                .filter(date -> before == null || !date.isBefore(before))
                .filter(date -> month != null || before != null || !past || !date.isAfter(today()))
                .min(Comparator.comparingLong(date -> Math.abs(ChronoUnit.DAYS.between(near, date))))
                .map(Days::of);
    }
}
