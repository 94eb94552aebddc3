package org.bandeng.community;

import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;

/**
 * The office's opening times: weekly hours, public holidays and make-up workdays (调休).
 *
 * @param week the hours by weekday; the office is closed on a day without hours
 * @param holidays days on which the office is closed, regardless of the weekday
 * @param workdays days that have Monday's hours, regardless of the weekday
 */
public record BusinessCalendar(Map<DayOfWeek, List<Hours>> week, Set<LocalDate> holidays, Set<LocalDate> workdays)
        implements OpeningHours {

    /** How far ahead to search for the next opening. */
    private static final int DAYS_AHEAD = 30;

    /** The warning about hours that {@link DutyHours#isDoubtful} finds. */
    public static final String AT_NIGHT =
            "\"%s\" would be at night; write 14:30 for the afternoon, or 02:30 if you mean the night";

    private static final List<String> NUMERALS = List.of("一", "二", "三", "四", "五", "六", "[日天]");
    private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
    private static final List<String> NAMES = List.of("周一", "周二", "周三", "周四", "周五", "周六", "周日");

    public BusinessCalendar {
        week = Map.copyOf(week);
        holidays = Set.copyOf(holidays);
        workdays = Set.copyOf(workdays);
    }

    /** A time range within one day. */
    public record Hours(LocalTime from, LocalTime to) {
        boolean has(LocalTime time) {
            return !time.isBefore(from) && time.isBefore(to);
        }

        @Override
        public String toString() {
            return isSmallHour(from.getHour())
                    ? from + "–" + to.withSecond(0).withNano(0)
                    : formatTime(from) + "–" + formatTime(to);
        }
    }

    /** Such an hour is written with a leading zero, because people read 2:30 as the afternoon. */
    static boolean isSmallHour(int hour) {
        return hour >= 1 && hour <= 5;
    }

    /** Returns a calendar that is always open, the default for a community without one. */
    public static BusinessCalendar alwaysOpen() {
        Map<DayOfWeek, List<Hours>> week = new HashMap<>();
        for (DayOfWeek day : DayOfWeek.values()) {
            week.put(day, List.of(new Hours(LocalTime.MIN, LocalTime.MAX)));
        }
        return new BusinessCalendar(week, Set.of(), Set.of());
    }

    /** Returns whether an ordinary week has any opening hours. */
    public boolean hasHours() {
        return week.values().stream().anyMatch(hours -> !hours.isEmpty());
    }

    /** Returns a day's hours, allowing for holidays and make-up workdays. */
    @Override
    public List<Hours> hoursOn(LocalDate day) {
        if (workdays.contains(day)) {
            return week.getOrDefault(DayOfWeek.MONDAY, List.of());
        }
        return holidays.contains(day) ? List.of() : week.getOrDefault(day.getDayOfWeek(), List.of());
    }

    public boolean isOpen(LocalDateTime now) {
        return hoursOn(now.toLocalDate()).stream().anyMatch(hours -> hours.has(now.toLocalTime()));
    }

    /** Returns when the closed office opens next; empty if it does not open within 30 days. */
    public Optional<LocalDateTime> nextOpening(LocalDateTime now) {
        for (int ahead = 0; ahead <= DAYS_AHEAD; ahead++) {
            LocalDate day = now.toLocalDate().plusDays(ahead);
            Optional<LocalDateTime> opens = hoursOn(day).stream()
                    .map(hours -> day.atTime(hours.from()))
                    .filter(from -> from.isAfter(now))
                    .findFirst();
            if (opens.isPresent()) {
                return opens;
            }
        }
        return Optional.empty();
    }

    /** Formats the next opening time: 明天9:00, 10月8日9:00. Returns an empty string if there is none within 30 days. */
    public String formatNextOpening(LocalDateTime now) {
        return nextOpening(now)
                .map(opens -> day(opens, now) + formatTime(opens.toLocalTime()))
                .orElse("");
    }

    private static String day(LocalDateTime opens, LocalDateTime now) {
        long days = opens.toLocalDate().toEpochDay() - now.toLocalDate().toEpochDay();
        return days == 0 ? "今天" : days == 1 ? "明天" : "%d月%d日".formatted(opens.getMonthValue(), opens.getDayOfMonth());
    }

    private static String formatTime(LocalTime time) {
        return time.getHour() + (time.getMinute() < 10 ? ":0" : ":") + time.getMinute();
    }

    /** Formats the hours of an ordinary week: 周一至周五 9:00–12:00、14:00–17:30. */
    public String formatWeeklyHours() {
        List<String> parts = new ArrayList<>();
        int from = 0;
        for (int day = 1; day <= DAYS.size(); day++) {
            if (day < DAYS.size() && hours(day).equals(hours(from))) {
                continue;
            }
            if (!hours(from).isEmpty()) {
                String span = day - 1 == from ? NAMES.get(from) : NAMES.get(from) + "至" + NAMES.get(day - 1);
                parts.add(span + " " + hours(from).stream().map(Hours::toString).collect(Collectors.joining("、")));
            }
            from = day;
        }
        return String.join("，", parts);
    }

    /** Returns the holidays and make-up workdays in an inclusive date range, in order. */
    public List<LocalDate> unusualDays(LocalDate from, LocalDate until) {
        return Stream.concat(holidays.stream(), workdays.stream())
                .filter(day -> !day.isBefore(from) && !day.isAfter(until))
                .sorted()
                .toList();
    }

    /** Returns the year whose holidays should be known but are not: this one, or from December on the next one. */
    public Optional<Integer> missingYear(LocalDate today) {
        return Stream.of(today.getYear(), today.plusMonths(1).getYear())
                .filter(year -> !hasHolidaysFor(year))
                .findFirst();
    }

    /** Whether the public holidays of a year are known. */
    public boolean hasHolidaysFor(int year) {
        return holidays.stream().anyMatch(day -> day.getYear() == year);
    }

    private List<Hours> hours(int day) {
        return week.getOrDefault(DayOfWeek.of(day + 1), List.of());
    }

    /**
     * Reads {@code calendar.yaml}.
     *
     * @param problems receives the errors found in the file
     */
    public static BusinessCalendar read(String name, String text, List<Problem> problems) {
        YamlFile file = new YamlFile(name);
        Map<DayOfWeek, List<Hours>> week = new HashMap<>();
        Set<LocalDate> holidays = new HashSet<>();
        Set<LocalDate> workdays = new HashSet<>();
        file.read(text).ifPresent(top -> {
            top.allowOnly(List.of("hours", "years"));
            top.map("hours")
                    .ifPresentOrElse(days -> week.putAll(week(days)), () -> top.problem("\"hours\" is missing"));
            top.map("years")
                    .ifPresent(years -> years.names()
                            .forEach(year -> years.map(year).ifPresent(each -> {
                                each.allowOnly(List.of("holidays", "workdays"));
                                holidays.addAll(dates(each, "holidays", year));
                                workdays.addAll(dates(each, "workdays", year));
                                holidays.stream()
                                        .filter(workdays::contains)
                                        .findFirst()
                                        .ifPresent(both -> each.problemAt(
                                                "workdays",
                                                "%s is a holiday and a workday; it can be one of them"
                                                        .formatted(both)));
                            })));
        });
        problems.addAll(file.problems());
        return new BusinessCalendar(week, holidays, workdays);
    }

    private static Map<DayOfWeek, List<Hours>> week(YamlMap days) {
        Map<DayOfWeek, List<Hours>> week = new TreeMap<>();
        for (String key : days.names()) {
            List<DayOfWeek> which = parseDayRange(key);
            if (which.isEmpty()) {
                days.problemAt(
                        key,
                        "\"%s\" is no day; did you mean \"%s\"? (mon to sun, or a span such as mon-fri)"
                                .formatted(key, ClosestName.to(key, DAYS)));
            }
            List<Hours> hours = new ArrayList<>();
            spans(days.texts(key))
                    .forEach(each -> hours(each)
                            .ifPresentOrElse(
                                    hours::add,
                                    () -> days.problemAt(
                                            key, "\"%s\" are no hours; write 9:00-12:00".formatted(each))));
            hours.sort(Comparator.comparing(Hours::from));
            for (int i = 1; i < hours.size(); i++) {
                if (hours.get(i).from().isBefore(hours.get(i - 1).to())) {
                    days.problemAt(key, "%s and %s overlap".formatted(hours.get(i - 1), hours.get(i)));
                }
            }
            which.forEach(day -> week.put(day, List.copyOf(hours)));
        }
        return week;
    }

    /** Spans in the exact form keep their meaning, and get a {@linkplain #warnings warning} at most. A bare 9-12 may be a date. */
    private static List<String> spans(List<String> written) {
        return written.stream().allMatch(each -> hours(each).isPresent() || each.matches("[0-9]+-[0-9]+"))
                ? written
                : DutyHours.readDay(String.join(" ", written)).orElse(written);
    }

    /** Finds the spans of a valid {@code calendar.yaml} that count as night but may mean the afternoon. */
    public static List<Problem> warnings(String name, String text) {
        YamlFile file = new YamlFile(name);
        file.read(text)
                .flatMap(top -> top.map("hours"))
                .ifPresent(days -> days.names()
                        .forEach(key -> spans(days.texts(key)).stream()
                                .filter(DutyHours::isDoubtful)
                                .forEach(span -> days.problemAt(key, AT_NIGHT.formatted(span)))));
        return file.problems();
    }

    /**
     * Parses duty hours from a directory file: {@code mon-fri 8:00-12:00 14:00-18:00; sat 9:00-12:00}.
     *
     * @return an always-open calendar for blank text; empty for invalid text
     */
    public static Optional<BusinessCalendar> parseDutyHours(String text) {
        if (text.isBlank()) {
            return Optional.of(alwaysOpen());
        }
        Map<DayOfWeek, List<Hours>> week = new TreeMap<>();
        for (String part : normalizeDutyHours(text).split(";", -1)) {
            String[] words = part.strip().split("\\s+", -1);
            List<DayOfWeek> days = parseDayRange(words[0]);
            List<Hours> hours = Stream.of(words)
                    .skip(1)
                    .map(BusinessCalendar::hours)
                    .flatMap(Optional::stream)
                    .sorted(Comparator.comparing(Hours::from))
                    .toList();
            if (days.isEmpty() || hours.isEmpty() || hours.size() < words.length - 1) {
                return Optional.empty();
            }
            days.forEach(day -> week.merge(
                    day,
                    hours,
                    (earlier, later) -> Stream.concat(earlier.stream(), later.stream())
                            .sorted(Comparator.comparing(Hours::from))
                            .toList()));
        }
        return Optional.of(new BusinessCalendar(week, Set.of(), Set.of()));
    }

    /** Converts 周一至周五 8:00-12:00；周六 9:00-12:00 to mon-fri 8:00-12:00; sat 9:00-12:00. */
    private static String normalizeDutyHours(String text) {
        String latin = Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replace("每天", "周一至周日")
                .replaceAll("[至到—–~]", "-")
                .replaceAll("(?<=[0-9])、|(?<=\\p{IsHan})(?=[0-9])", " ")
                .replaceFirst("; *$", "");
        for (int day = 0; day < DAYS.size(); day++) {
            latin = latin.replaceAll("(?:周|星期|礼拜)" + NUMERALS.get(day), DAYS.get(day));
        }
        return latin;
    }

    private static List<DayOfWeek> parseDayRange(String key) {
        String[] ends = key.split("-", -1);
        int from = DAYS.indexOf(ends[0]);
        int to = DAYS.indexOf(ends[ends.length - 1]);
        List<DayOfWeek> days = new ArrayList<>();
        for (int day = from; from >= 0 && ends.length <= 2 && day <= to; day++) {
            days.add(DayOfWeek.of(day + 1));
        }
        return days;
    }

    private static Optional<Hours> hours(String text) {
        String[] ends = text.replace('–', '-').replace('：', ':').split("-", -1);
        if (ends.length != 2 || !ends[0].matches("[0-9]{1,2}:[0-9]{2}") || !ends[1].matches("[0-9]{1,2}:[0-9]{2}")) {
            return Optional.empty();
        }
        try {
            LocalTime from = time(ends[0]);
            LocalTime to = time(ends[1]);
            return from.isBefore(to) ? Optional.of(new Hours(from, to)) : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static LocalTime time(String text) {
        String[] parts = text.split(":", -1);
        int hour = Integer.parseInt(parts[0]);
        return hour == 24 && parts[1].equals("00")
                ? LocalTime.of(23, 59, 59)
                : LocalTime.of(hour, Integer.parseInt(parts[1]));
    }

    /** Parses days such as 10-01 and ranges such as 10-01..10-07. */
    private static List<LocalDate> dates(YamlMap year, String key, String number) {
        List<LocalDate> dates = new ArrayList<>();
        for (String each : year.texts(key)) {
            try {
                String[] ends = each.split("\\.\\.", -1);
                LocalDate from = LocalDate.parse(number + "-" + ends[0].strip());
                LocalDate to = LocalDate.parse(number + "-" + ends[ends.length - 1].strip());
                if (to.isBefore(from) || ends.length > 2) {
                    throw new DateTimeException("The span ends before it begins");
                }
                from.datesUntil(to.plusDays(1)).forEach(dates::add);
            } catch (DateTimeException e) {
                year.problemAt(key, "\"%s\" is no day of %s; write 10-01 or 10-01..10-07".formatted(each, number));
            }
        }
        return dates;
    }
}
