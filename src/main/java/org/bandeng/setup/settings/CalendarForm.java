package org.bandeng.setup.settings;

import static org.bandeng.setup.settings.Table.Column.optional;
import static org.bandeng.setup.settings.Table.Column.required;
import static org.bandeng.setup.settings.Table.Input.DATE;
import static org.bandeng.setup.settings.Table.Input.FIXED;
import static org.bandeng.setup.settings.Table.Input.TEXT;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.DutyHours;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Component;

/** The form for office hours, holidays and make-up workdays. */
@Component
class CalendarForm extends SettingsForm {

    CalendarForm(PublishedDialogs dialogs, DialogPublisher publisher) {
        super("hours", "calendar.yaml", dialogs, publisher);
    }

    @Override
    public List<Table> read(String text) {
        BusinessCalendar calendar = BusinessCalendar.read(file, text, new ArrayList<>());
        return List.of(
                new Table(
                        "week",
                        List.of(
                                required("day", FIXED).with("weekday.", "1", "2", "3", "4", "5", "6", "7"),
                                optional("hours", TEXT)),
                        Stream.of(DayOfWeek.values())
                                .map(day -> Map.of(
                                        "day",
                                        String.valueOf(day.getValue()),
                                        "hours",
                                        calendar.week().getOrDefault(day, List.of()).stream()
                                                .map(hours -> hours.toString()
                                                        .replace('–', '-')
                                                        .replace("23:59", "24:00"))
                                                .collect(Collectors.joining(" "))))
                                .toList(),
                        0),
                spans("holidays", calendar.holidays()),
                spans("workdays", calendar.workdays()));
    }

    private static Table spans(String name, Set<LocalDate> days) {
        return new Table(
                name,
                List.of(required("from", DATE), optional("until", DATE)),
                days.stream()
                        .filter(day -> !days.contains(day.minusDays(1)))
                        .sorted()
                        .map(first -> Map.of(
                                "from",
                                first.toString(),
                                "until",
                                Stream.iterate(first.plusDays(1), days::contains, day -> day.plusDays(1))
                                        .map(LocalDate::toString)
                                        .reduce("", (earlier, later) -> later)))
                        .toList(),
                8);
    }

    @Override
    public Map<String, Object> write(List<Table> tables) {
        Map<String, List<String>> week = new LinkedHashMap<>();
        for (DayOfWeek day : DayOfWeek.values()) {
            String hours = tables.get(0).cell(day.ordinal(), "hours");
            if (!hours.isEmpty()) {
                week.put(day.name().substring(0, 3).toLowerCase(Locale.ROOT), hours(hours));
            }
        }
        Map<Integer, Map<String, List<String>>> years = new TreeMap<>();
        for (Table table : tables.subList(1, 3)) {
            table.rows().stream()
                    .flatMap(this::days)
                    .sorted()
                    .distinct()
                    .forEach(day -> years.computeIfAbsent(day.getYear(), year -> new TreeMap<>())
                            .computeIfAbsent(table.name(), kind -> new ArrayList<>())
                            .add(day.toString().substring("2026-".length())));
        }
        return Map.of("hours", week, "years", years);
    }

    private List<String> hours(String typed) {
        return DutyHours.readDay(typed)
                .orElseThrow(() -> problem(
                        DutyHours.isDoubtful(typed)
                                ? BusinessCalendar.AT_NIGHT.formatted(typed)
                                : "\"%s\" are no hours of one day; write 8:30-11:30 14:30-17:30, and a night as 0:00-6:00 22:00-24:00"
                                        .formatted(typed)));
    }

    private Stream<LocalDate> days(Map<String, String> row) {
        try {
            LocalDate from = parseDay(row.getOrDefault("from", ""));
            LocalDate until = Optional.ofNullable(row.get("until"))
                    .filter(day -> !day.isEmpty())
                    .map(CalendarForm::parseDay)
                    .orElse(from);
            if (until.isBefore(from) || until.isAfter(from.plusDays(30))) {
                throw problem("the span from %s must end within the 30 days after it".formatted(from));
            }
            return from.datesUntil(until.plusDays(1));
        } catch (DateTimeParseException e) {
            throw problem("\"%s\" is no day; write it like 2026-12-20".formatted(e.getParsedString()));
        }
    }

    /** Reads 2027-01-01, 2027/1/1 and 2027年1月1日. */
    private static LocalDate parseDay(String typed) {
        return LocalDate.parse(
                typed.replaceAll("[年月/.]", "-").replaceAll("[日号 ]", "").replaceAll("-(?=[0-9]\\b)", "-0"));
    }
}
