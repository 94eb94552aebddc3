package org.bandeng.simulation;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a message about a ticket as its recipient would. */
record Wording(String text, LocalDateTime now) {

    private static final Pattern PLACE =
            Pattern.compile("(?<!说错了，是)(?:幸福里|安居苑|金水湾)(?:[0-9]+号楼(?:[0-9]单元)?(?:[0-9]{3})?|(?![0-9\\p{IsHan}]))"
                    + "|(?m)(?:^|(?<=[，了是]))[0-9]+号楼[0-9]单元(?:[0-9]{3})?(?=，记到|，由|[。）]|$)");
    private static final Pattern TIME_LIMIT =
            Pattern.compile("(昨天|今天|明天|后天|([0-9]+)月([0-9]+)日)([0-9]+):([0-9]{2})(接单|接着办|办好)?");
    private static final Pattern SPOKEN_LIMIT =
            Pattern.compile("(?:最晚|应在|等到)(昨天|今天|明天|后天|[这下]周.|(?:[0-9]{4}年)?([0-9]+)月([0-9]+)日)"
                    + "(凌晨|上午|中午|下午|晚上)(?:([0-9]+)点(半|[0-9]+分)?)?(接单|接着办|办好)?");
    private static final String TIME = "(?:今天|明天|昨天)?([0-9]+)月([0-9]+)日（周.）(早上|上午|中午|下午|晚上)([0-9]+点)?";
    private static final Pattern ANY_VISIT = Pattern.compile(TIME);
    private static final Pattern AGREED_VISIT =
            Pattern.compile("(?:约好了?，?|还是|约的是?|提醒您，)" + TIME + "(?![^，。\\n]*(?:要等|要重新|取消|不算))");
    private static final Pattern NO_VISIT = Pattern.compile("上门[^。]*取消|取消了[^。]*上门|先别专门等|没有约上门|不派人来|已办结");
    private static final Pattern NOBODY_HAS_IT = Pattern.compile("(?:[0-9点半分午]|晚上)接单|等待接单|没有人接|换了?人|重新打开");
    private static final Pattern RELEASED = Pattern.compile("不用办|不在您手上|还没有人接，正在叫|退回了|已转给|办结了");

    /** A time limit, with the word for what is due then; empty if there is none. */
    record TimeLimit(Told time, String what) {}

    /** The minutes that a time can stand for. The truth must never lie after the last one. */
    record Told(LocalDateTime first, LocalDateTime last) {

        static Told exactly(LocalDateTime time) {
            return new Told(time, time);
        }

        boolean covers(LocalDateTime truth) {
            return !truth.isBefore(first) && !truth.isAfter(last);
        }
    }

    List<String> places() {
        return PLACE.matcher(text.replaceAll("是哪个小区：[^？]*", ""))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    List<TimeLimit> timeLimits() {
        Stream<TimeLimit> spoken = SPOKEN_LIMIT
                .matcher(text)
                .results()
                .map(found -> new TimeLimit(spoken(found), Objects.toString(found.group(7), "")));
        Stream<TimeLimit> exact = TIME_LIMIT
                .matcher(text)
                .results()
                .map(found -> new TimeLimit(
                        Told.exactly(
                                day(found).atTime(Integer.parseInt(found.group(4)), Integer.parseInt(found.group(5)))),
                        Objects.toString(found.group(6), "")));
        return Stream.concat(exact, spoken).toList();
    }

    /** A part of the day stands for all of it, a full or half hour for the half hour before, and any other time for five minutes. */
    private Told spoken(MatchResult found) {
        LocalDateTime day = day(found).atStartOfDay();
        String part = found.group(4);
        if (found.group(5) == null) {
            int index = List.of("上午", "中午", "下午", "晚上").indexOf(part);
            List<Integer> hours = List.of(0, 12, 13, 18, 24);
            return new Told(day.plusHours(hours.get(index)), day.plusHours(hours.get(index + 1)));
        }
        String minutes =
                Objects.toString(found.group(6), "0").replace("半", "30").replace("分", "");
        LocalDateTime last = day.plusHours(
                        Integer.parseInt(found.group(5)) + (List.of("下午", "晚上").contains(part) ? 12L : 0L))
                .plusMinutes(Integer.parseInt(minutes));
        return new Told(last.minusMinutes(last.getMinute() % 30 == 0 ? 29 : 4), last);
    }

    private LocalDate day(MatchResult found) {
        String word = found.group(1);
        if (word.contains("周")) {
            DayOfWeek weekday = DayOfWeek.of("一二三四五六日".indexOf(word.charAt(word.length() - 1)) + 1);
            return now.toLocalDate().with(weekday).plusWeeks(word.startsWith("下") ? 1 : 0);
        }
        return found.group(2) == null
                ? now.toLocalDate().plusDays(List.of("昨天", "今天", "明天", "后天").indexOf(word) - 1L)
                : date(found.group(2), found.group(3));
    }

    private LocalDate date(String month, String day) {
        LocalDate date = LocalDate.of(now.getYear(), Integer.parseInt(month), Integer.parseInt(day));
        return date.isBefore(now.toLocalDate().minusMonths(6)) ? date.plusYears(1) : date;
    }

    /** Returns the visit for which the reader waits after this message. */
    @Nullable LocalDateTime visit(@Nullable LocalDateTime before) {
        Matcher agreed = AGREED_VISIT.matcher(text);
        if (!agreed.find()) {
            return NO_VISIT.matcher(text).find() ? null : before;
        }
        boolean late = List.of("下午", "晚上").contains(agreed.group(3));
        int hour =
                agreed.group(4) == null ? 0 : Integer.parseInt(agreed.group(4).replace("点", ""));
        return date(agreed.group(1), agreed.group(2)).atTime(late ? hour % 12 + 12 : hour, 0);
    }

    boolean namesVisit() {
        return ANY_VISIT.matcher(text).find();
    }

    boolean names(Person person) {
        return text.contains(person.fullName);
    }

    boolean names(LocalDateTime visit) {
        return ANY_VISIT
                .matcher(text)
                .results()
                .anyMatch(found -> date(found.group(1), found.group(2)).equals(visit.toLocalDate()));
    }

    boolean offersJob() {
        return text.contains("派给您一单");
    }

    boolean asksForRating() {
        return text.contains("办得怎么样") || text.contains("等您评价");
    }

    boolean asksForVisit() {
        return text.contains("您方便吗") || text.contains("您能去吗");
    }

    boolean saysNobodyHasIt() {
        return NOBODY_HAS_IT.matcher(text).find();
    }

    boolean releasesAssignee() {
        return RELEASED.matcher(text).find();
    }
}
