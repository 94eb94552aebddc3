package org.bandeng.community;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.ChineseNumerals;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites hours as offices write them into the form of {@link BusinessCalendar#parseDutyHours}: 全天, 8:30-17:30,
 * 工作日 早8晚6, 周一、三、五 22:00-次日6:00. A night shift is cut at midnight and belongs to the day on which it begins.
 * After a morning, 2:30-5:30 is the afternoon. A leading zero, as in 02:30, always means the night.
 */
public final class DutyHours {

    private static final int MAX_LENGTH = 300;
    private static final int DAY = 24 * 60;

    /** A longer span past midnight, such as 8:30-5:30, more likely ends in the afternoon. It needs 次日. */
    private static final int LONGEST_NIGHT = 16 * 60;

    private static final int NOON = DAY / 2;

    /** A span that ends earlier is no morning's work. */
    private static final int LATE_MORNING = 10 * 60;

    private static final int WEEK = 7;
    private static final String NUMERALS = "一二三四五六日";
    private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

    private static final Pattern ENGLISH_DAY =
            Pattern.compile("(" + String.join("|", DAYS) + ")(?:day|sday|nesday|rsday|urday)?");
    private static final Pattern SPOKEN_HOUR =
            Pattern.compile("(?:二?十[一二三四五六七八九]?|[零一二两三四五六七八九])(?=[点时])|(?<=[早晚朝])十?[一二两三四五六七八九十]");
    private static final String TIME =
            "(次日|第二天|翌日)? ?(凌晨|清晨|早上|早晨|早|朝|上午|中午|下午|傍晚|晚上|晚|夜里|夜间)?[ :]{0,2}([0-9]{1,2}+)(?:[:.点时] ?([0-9]{2}|半|整)?分?(?::00)?)?";
    private static final Pattern SPAN = Pattern.compile(TIME + "(?: ?- ?|(?=晚))" + TIME);
    private static final Pattern WEEKDAYS = Pattern.compile("周[一二三四五六日](?: ?[-、,和及/]? ?周?[一二三四五六日]){0,12}");
    private static final Pattern ALL_DAY =
            Pattern.compile("全天候?|全日|(?:7 ?[x×*] ?)?24 ?(?:小时|h)|7 ?[x×*] ?24|24/7|随时|随叫随到|不限|全年无休|always");
    private static final Pattern SHIFT = Pattern.compile("[白夜早中晚]班");
    private static final Pattern FILLER = Pattern.compile("[\\s,;、:()/和及每。]|值班|上班|在岗|待命|值守");

    private final List<Object> tokens = new ArrayList<>();
    private final Map<String, Set<String>> spansByDays = new LinkedHashMap<>();

    private boolean movedToAfternoon;
    private boolean doubtful;
    private boolean afterPaddedMorning;

    /** Whether the last span counted its hours from noon. */
    private boolean afterNoon;

    /** Minutes from the midnight at which the day of duty begins. */
    private record Span(int from, int to) {}

    private record Days(Set<Integer> numbers) {}

    private DutyHours() {}

    /** Returns the hours, an empty string for always, or nothing if the text is not understood. Valid hours stay as they are, unless they mean the afternoon. */
    public static Optional<String> read(String written) {
        DutyHours hours = new DutyHours();
        boolean scanned = hours.scan(written);
        if (!hours.movedToAfternoon && BusinessCalendar.parseDutyHours(written).isPresent()) {
            return Optional.of(written);
        }
        return scanned ? hours.write().map(text -> text.equals("mon-sun 0:00-24:00") ? "" : text) : Optional.empty();
    }

    /**
     * Reads hours that residents are told. Unlike a duty, they must name their days and times, leave no doubt about the afternoon,
     * and end by midnight.
     */
    public static Optional<String> readWeek(String written) {
        DutyHours hours = new DutyHours();
        boolean clear = hours.scan(written)
                && !hours.doubtful
                && hours.tokens.stream().anyMatch(Days.class::isInstance)
                && hours.tokens.stream().anyMatch(Span.class::isInstance)
                && hours.tokens.stream().noneMatch(token -> token instanceof Span span && span.to > DAY);
        if (!clear) {
            return Optional.empty();
        }
        return read(written)
                .filter(written::equals)
                .or(() -> hours.write().map(text -> inChinese(text).replace("全天", "0:00-24:00")));
    }

    /** Reads the spans of one day by the same rules: 上午8:30-11:30 下午2:30-5:30 gives 8:30-11:30 and 14:30-17:30. */
    public static Optional<List<String>> readDay(String written) {
        DutyHours hours = new DutyHours();
        boolean clear = hours.scan(written)
                && !hours.doubtful
                && hours.tokens.stream().allMatch(token -> token instanceof Span span && span.to <= DAY);
        return clear
                ? hours.write().map(week -> Stream.of(week.split(" ")).skip(1).toList())
                : Optional.empty();
    }

    /** Whether a span is read as night but may mean the afternoon, such as 2:30-5:30 without a morning before it. */
    public static boolean isDoubtful(String written) {
        DutyHours hours = new DutyHours();
        return hours.scan(written) && hours.doubtful;
    }

    private Optional<String> write() {
        if (!pairDaysWithSpans() || spansByDays.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(spansByDays.entrySet().stream()
                .map(each -> each.getKey() + " " + String.join(" ", each.getValue()))
                .collect(Collectors.joining("; ")));
    }

    /** Adds leading zeros to stored hours whose night an import would otherwise move to the afternoon. */
    static String forExport(String stored) {
        DutyHours hours = new DutyHours();
        return hours.scan(stored) && hours.movedToAfternoon
                ? stored.replaceAll("(?<![0-9:：])(?=[1-7][:：])", "0")
                : stored;
    }

    /** Returns the hours of two shifts together. */
    public static String join(String first, String second) {
        if (first.isEmpty() || second.isEmpty()) {
            return "";
        }
        return first.contains(second) ? first : first.replaceFirst("[;；] ?$", "") + "; " + second;
    }

    /** Writes stored hours for people to read: mon-fri 0:00-24:00 is 周一至周五 全天. */
    public static String inChinese(String hours) {
        String text = hours.replace("mon-sun", "每天")
                .replaceAll("(?<=[a-z])-(?=[a-z])", "至")
                .replaceAll("(?<![0-9])0?0:00-24:00", "全天")
                .replace("; ", "；");
        for (int day = 0; day < WEEK; day++) {
            text = text.replace(DAYS.get(day), "周" + NUMERALS.charAt(day));
        }
        return text;
    }

    private static String normalize(String written) {
        String text = Normalizer.normalize(written, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("星期|礼拜", "周")
                .replace("周天", "周日")
                .replace("工作日", "周一-周五")
                .replaceAll("周末|双休日", "周六、周日")
                .replaceAll("每天|每日|天天|全周|daily", "周一-周日")
                .replaceAll("(?<!随叫随)[至到—–―−〜~-]{1,2}", "-");
        text = ENGLISH_DAY.matcher(text).replaceAll(day -> "周" + NUMERALS.charAt(DAYS.indexOf(day.group(1))));
        return SPOKEN_HOUR.matcher(text).replaceAll(hour -> String.valueOf(ChineseNumerals.value(hour.group())));
    }

    /** The name of a shift says nothing about its hours, so it may only stand beside them. */
    private boolean scan(String written) {
        if (written.length() > MAX_LENGTH) {
            return false;
        }
        String text = normalize(written);
        boolean shift = false;
        for (int at = 0; at < text.length(); ) {
            int start = at;
            Matcher token = Stream.of(WEEKDAYS, ALL_DAY, SPAN, SHIFT, FILLER)
                    .map(pattern -> pattern.matcher(text).region(start, text.length()))
                    .filter(Matcher::lookingAt)
                    .findFirst()
                    .orElse(null);
            if (token == null || !addToken(token)) {
                return false;
            }
            shift |= token.pattern().equals(SHIFT);
            at = token.end();
        }
        return tokens.stream().anyMatch(Span.class::isInstance) || (!shift && !tokens.isEmpty());
    }

    private boolean addToken(Matcher token) {
        if (token.pattern().equals(WEEKDAYS)) {
            tokens.add(days(token.group()));
            afterPaddedMorning = false;
        } else if (token.pattern().equals(ALL_DAY)) {
            tokens.add(new Span(0, DAY));
        } else if (token.pattern().equals(SPAN)) {
            Optional<Span> span = afternoon(token).or(() -> span(token));
            // Somebody who writes 08:30 pads every hour, so the zero of a later 02:30 does not mean the night.
            doubtful |= afterPaddedMorning
                    && token.group(2) == null
                    && token.group(3).matches("0[1-5]");
            afterPaddedMorning = token.group(3).matches("0[6-9]");
            span.ifPresent(found -> afterNoon = found.from >= NOON && Integer.parseInt(token.group(3)) < 12);
            return span.map(tokens::add).isPresent();
        }
        return true;
    }

    /** Returns the span in the afternoon if it can be read so and continues the day. If it does not continue it, notes the doubt. */
    private Optional<Span> afternoon(Matcher times) {
        int from = minutes(times.group(2), times.group(3), times.group(4));
        int to = minutes(times.group(6), times.group(7), times.group(8));
        Span later = new Span(from < NOON ? from + NOON : from, to < LATE_MORNING ? to + NOON : to);
        if (!mayCountFromNoon(times) || from < 0 || to < 0 || later.to <= later.from || later.to > DAY) {
            return Optional.empty();
        }
        boolean continues = !tokens.isEmpty()
                && tokens.get(tokens.size() - 1) instanceof Span before
                && before.to >= LATE_MORNING
                && before.to <= later.from;
        movedToAfternoon |= continues;
        doubtful |= !continues && from < NOON;
        return Optional.of(later).filter(span -> continues);
    }

    /** 6:00-8:00 is the morning, unless it follows 2:00-5:00. In 14:00-5:30 only the end counts from noon. */
    private boolean mayCountFromNoon(Matcher times) {
        String start = times.group(3);
        String end = times.group(7);
        boolean unmarked = times.group(1) == null && times.group(2) == null && times.group(5) == null;
        boolean early = start.matches(afterNoon ? "[1-7]" : "[1-5]") || (start.matches("1[2-5]") && end.length() == 1);
        boolean endsEarly = times.group(6) != null && minutes(times.group(6), end, null) < NOON;
        return unmarked && early && !end.startsWith("0") && !endsEarly;
    }

    private static Days days(String text) {
        Set<Integer> numbers = new TreeSet<>();
        int last = 0;
        boolean range = false;
        for (int at = 0; at < text.length(); at++) {
            char sign = text.charAt(at);
            int day = NUMERALS.indexOf(sign);
            if (day >= 0) {
                for (int each = last; range && each != day; each = (each + 1) % WEEK) {
                    numbers.add(each);
                }
                numbers.add(day);
                last = day;
            }
            range = sign == '-' || (range && day < 0);
        }
        return new Days(numbers);
    }

    private static Optional<Span> span(Matcher times) {
        int from = minutes(times.group(2), times.group(3), times.group(4));
        int to = minutes(times.group(6), times.group(7), times.group(8));
        // In 下午2点-6点 the word holds for both ends.
        int inherited = minutes(times.group(2), times.group(7), times.group(8));
        to = times.group(6) == null && times.group(5) == null && inherited > from ? inherited : to;
        if (from < 0 || to < 0 || from > DAY || to > DAY || times.group(1) != null) {
            return Optional.empty();
        }
        if (times.group(5) == null && to > from) {
            return Optional.of(new Span(from, to));
        }
        boolean certain = times.group(5) != null || to == 0 || to + DAY - from <= LONGEST_NIGHT;
        return certain ? Optional.of(new Span(from, to + DAY)) : Optional.empty();
    }

    /** Returns -1 for an impossible time. */
    private static int minutes(@Nullable String period, String hours, @Nullable String minutes) {
        int hour = Integer.parseInt(hours);
        int minute = minutes == null || minutes.equals("整") ? 0 : minutes.equals("半") ? 30 : Integer.parseInt(minutes);
        int offset = switch (Objects.requireNonNullElse(period, "")) {
            case "中午" -> hour < 4 ? 12 : 0;
            case "下午", "傍晚" -> hour < 12 ? 12 : 0;
            case "晚上", "晚", "夜里", "夜间" -> hour > 4 && hour <= 12 ? 12 : 0;
            case "凌晨" -> hour == 12 ? -12 : 0;
            default -> 0;
        };
        return minute < 60 ? (hour + offset) * 60 + minute : -1;
    }

    /** Days stand before their hours, or all of them after. Hours alone are for every day, and days alone for all day. */
    private boolean pairDaysWithSpans() {
        if (tokens.stream().noneMatch(Days.class::isInstance)) {
            tokens.add(0, days("一-日"));
        } else if (tokens.stream().noneMatch(Span.class::isInstance)) {
            tokens.add(new Span(0, DAY));
        }
        boolean daysFirst = tokens.get(0) instanceof Days;
        if (daysFirst == (tokens.get(tokens.size() - 1) instanceof Days)) {
            return false;
        }
        Set<Integer> days = new TreeSet<>();
        List<Span> spans = new ArrayList<>();
        for (Object token : tokens) {
            if ((token instanceof Days) == daysFirst && !days.isEmpty() && !spans.isEmpty()) {
                add(days, spans);
            }
            if (token instanceof Days listed) {
                days.addAll(listed.numbers);
            } else {
                spans.add((Span) token);
            }
        }
        add(days, spans);
        return true;
    }

    /** Empties both arguments. In 全天 8:00-18:00 the hours say what the whole day is. */
    private void add(Set<Integer> days, List<Span> spans) {
        Span allDay = new Span(0, DAY);
        boolean hasHours = spans.stream().anyMatch(span -> !span.equals(allDay));
        for (Span span : spans) {
            if (!hasHours || !span.equals(allDay)) {
                add(days, 0, span.from, Math.min(span.to, DAY));
                add(days, 1, 0, span.to - DAY);
            }
        }
        days.clear();
        spans.clear();
    }

    private void add(Set<Integer> days, int daysLater, int from, int to) {
        Set<Integer> shifted =
                days.stream().map(day -> (day + daysLater) % WEEK).collect(Collectors.toSet());
        String format = BusinessCalendar.isSmallHour(from / 60) ? "%02d:%02d-%02d:%02d" : "%d:%02d-%d:%02d";
        int first = 0;
        for (int day = 0; day < WEEK && from < to; day++) {
            first = shifted.contains(day - 1) ? first : day;
            if (shifted.contains(day) && !shifted.contains(day + 1)) {
                spansByDays
                        .computeIfAbsent(
                                DAYS.get(first) + (first == day ? "" : "-" + DAYS.get(day)),
                                key -> new LinkedHashSet<>())
                        .add(String.format(Locale.ROOT, format, from / 60, from % 60, to / 60, to % 60));
            }
        }
    }
}
