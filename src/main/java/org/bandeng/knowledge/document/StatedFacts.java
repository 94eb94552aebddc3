package org.bandeng.knowledge.document;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the numbers, dates, times, telephone numbers and links that a text states. Each becomes a key such as {@code 20元}. */
final class StatedFacts {

    private static final Pattern LINK =
            Pattern.compile("(?:https?://|www\\.)[!-~]++|[a-z0-9-]{1,63}+\\.(?:com|cn|net|org)\\b");
    private static final Pattern ISO_DATE =
            Pattern.compile("(?<![0-9])(20[0-9]{2})[-/.]([01]?[0-9])[-/.]([0-3]?[0-9])(?![0-9])");
    private static final Pattern DATE = Pattern.compile(
            "(?<![0-9])(?:([0-9]{4})年)?([0-9]{1,2})月([0-9]{1,2})[日号]?(?:[至到~—-]([0-9]{1,2})[日号])?(?![0-9])");
    private static final Pattern PHONE = Pattern.compile(
            "(?<![0-9.])(?:\\(?(0[0-9]{2,3})[)-]?)?([1-9][0-9]{6,19}|[0-9]{3,4}(?:-[0-9]{3,4}){2})(?![0-9元])");
    private static final Pattern TIME = Pattern.compile("(凌晨|早上|上午|中午|下午|傍晚|晚上|夜间|早|晚)?(?<![0-9.])([0-9]{1,2})"
            + "(?::([0-9]{2})|[点时](?:(半)|([0-9]{1,2})分?)?)(?![0-9])");
    private static final Pattern WEEKDAY = Pattern.compile("周([1-7])(?:[至到~—-]周([1-7]))?");
    private static final Pattern WORD = Pattern.compile("[今明后昨前]天|[今明去]年|[本上下]个?[周月](?![0-9])|月[初底]|年底|免费");
    private static final Pattern FREE = Pattern.compile("不(?:另外?|再)?收取?(?:任何)?(?:费用?|钱)|不[用要]花?钱|[无不][需用][缴交付]费|免收");
    private static final String UNITS = "工作日|周岁|小时|分钟|平方米|号楼|单元|公斤|[元块角毛天日号岁月年周楼层折%米度次张份人辆]";
    private static final Pattern QUANTITY = Pattern.compile("([0-9]++(?:\\.[0-9]++)?)[个多]?(" + UNITS + ")?");
    private static final Pattern RATE = Pattern.compile("[每/·]个?(" + UNITS + ")");

    private static final Map<String, String> SAME_UNIT = Map.of("块", "元", "毛", "角", "日", "天", "周岁", "岁", "层", "楼");
    private static final Set<String> AFTERNOON = Set.of("下午", "傍晚", "晚上", "晚");
    private static final int NOON = 12;

    /**
     * Something that a text states.
     *
     * @param keys a source bears it out if it offers one of them
     */
    record Fact(String written, Set<String> keys) {}

    private final List<Fact> facts = new ArrayList<>();
    private final Set<String> offered = new HashSet<>();
    private String rest;
    private int lastHour;
    private int lastTimeEnd = -NOON;

    StatedFacts(String text) {
        rest = FREE.matcher(WrittenNumbers.inDigits(text)).replaceAll("免费");
        rest = ISO_DATE.matcher(rest).replaceAll("$1年$2月$3日");
        take(LINK, link -> state(link, link.group().replaceFirst("[.,;)]$", "")));
        take(DATE, this::date);
        take(WEEKDAY, this::weekday);
        take(TIME, this::time);
        take(PHONE, this::phone);
        take(WORD, word -> state(word, word.group()));
        // 150元/月 bears out 一个月150元.
        RATE.matcher(rest).results().forEach(rate -> offered.add("1" + unit(rate.group(1))));
        take(QUANTITY, this::quantity);
    }

    List<Fact> facts() {
        return facts;
    }

    /** Returns the keys of all that the text bears out, which includes the parts of a date and the days of a range. */
    Set<String> offered() {
        return offered;
    }

    private void take(Pattern pattern, Consumer<MatchResult> reader) {
        pattern.matcher(rest).results().forEach(reader);
        rest = pattern.matcher(rest).replaceAll("|");
    }

    private void state(MatchResult match, String key, String... alternatives) {
        Set<String> keys = new HashSet<>(List.of(alternatives));
        keys.add(key);
        facts.add(new Fact(match.group(), keys));
        offered.add(key);
    }

    private void date(MatchResult date) {
        String month = Integer.parseInt(date.group(2)) + "月";
        if (date.group(1) != null) {
            state(date, date.group(1) + "年");
        }
        offered.add(month);
        for (int group : new int[] {3, 4}) {
            if (date.group(group) != null) {
                int day = Integer.parseInt(date.group(group));
                state(date, month + day);
                offered.add("day " + day);
            }
        }
    }

    private void weekday(MatchResult days) {
        int first = Integer.parseInt(days.group(1));
        int last = days.group(2) == null ? first : Integer.parseInt(days.group(2));
        for (int day = Math.min(first, last); day <= Math.max(first, last); day++) {
            state(days, "weekday " + day);
        }
    }

    private void time(MatchResult time) {
        int hour = Integer.parseInt(time.group(2));
        String written = time.group(3) == null ? time.group(5) : time.group(3);
        int minute = time.group(4) != null ? 30 : written == null ? 0 : Integer.parseInt(written);
        String part = time.group(1);
        // The end of 下午2:00-5:30 is in the afternoon too.
        boolean later = part == null ? time.start() - lastTimeEnd <= 1 && hour < lastHour : AFTERNOON.contains(part);
        hour += later && hour < NOON ? NOON : 0;
        state(time, clock(hour, minute), clock(part == null && hour < NOON ? hour + NOON : hour, minute));
        lastHour = hour;
        lastTimeEnd = time.end();
    }

    private static String clock(int hour, int minute) {
        return String.format(Locale.ROOT, "%d:%02d", hour, minute);
    }

    private void phone(MatchResult phone) {
        String local = phone.group(2).replace("-", "");
        state(phone, "phone " + (phone.group(1) == null ? "" : phone.group(1)) + local);
        offered.add("phone " + local);
    }

    /** A table's cell has its unit in the header, so a bare number bears out any unit. */
    private void quantity(MatchResult quantity) {
        String number = WrittenNumbers.plain(quantity.group(1));
        String unit = quantity.group(2);
        offered.add("any " + number);
        if (unit == null) {
            state(quantity, number, "any " + number);
        } else {
            boolean day = unit.equals("日") || unit.equals("号");
            state(quantity, number + unit(unit), number, day ? "day " + number : number);
        }
    }

    private static String unit(String written) {
        return SAME_UNIT.getOrDefault(written, written);
    }
}
