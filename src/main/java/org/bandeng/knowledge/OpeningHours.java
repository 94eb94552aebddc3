package org.bandeng.knowledge;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.nlu.question.EverydayQuestions;
import org.bandeng.nlu.time.TimeReader;
import org.bandeng.nlu.time.TimeReading;

/**
 * Says whether an office works now, on the day that is asked about, or over a public holiday.
 *
 * @param calendar the office's hours; it has no holidays if the office gave only those of an ordinary week
 * @param publicCalendar tells which days are public holidays or make-up workdays
 */
record OpeningHours(
        String name,
        BusinessCalendar calendar,
        BusinessCalendar publicCalendar,
        LocalDateTime now,
        NotificationTexts texts) {

    /** A weekend is answered day by day. A longer time gets the weekly hours. */
    private static final int MOST_DAYS = 2;

    private static final int MONTHS_AHEAD = 11;

    /** Returns empty if the calendar does not tell. */
    Optional<String> answer(String question) {
        Optional<EverydayQuestions.Season> holiday = EverydayQuestions.holidayIn(question);
        if (holiday.isPresent()) {
            return over(holiday.get());
        }
        List<LocalDate> days = TimeReader.read(now, question)
                .filter(time -> time.every().isEmpty() && !time.to().equals(now.truncatedTo(ChronoUnit.MINUTES)))
                .map(OpeningHours::daysOf)
                .filter(named -> named.size() <= MOST_DAYS)
                .orElse(List.of());
        return Optional.of(
                days.isEmpty()
                        ? atPresent()
                        : days.stream()
                                .filter(this::isUnknown)
                                .findFirst()
                                .map(this::on)
                                .orElseGet(() -> days.stream().map(this::on).collect(Collectors.joining())));
    }

    private static List<LocalDate> daysOf(TimeReading time) {
        LocalDate last = time.to().isAfter(time.from())
                ? time.to().minusSeconds(1).toLocalDate()
                : time.to().toLocalDate();
        return time.from().toLocalDate().datesUntil(last.plusDays(1)).toList();
    }

    private String atPresent() {
        String next = calendar.formatNextOpening(now);
        String kind = calendar.isOpen(now) ? "open" : next.isEmpty() ? "" : "closed";
        return say(isUnknown(now.toLocalDate()) ? "" : kind, next, calendar.formatWeeklyHours());
    }

    private String on(LocalDate day) {
        List<BusinessCalendar.Hours> hours = calendar.hoursOn(day);
        if (isUnknown(day)) {
            return say("unknown", spoken(day), calendar.formatWeeklyHours());
        }
        if (day.equals(now.toLocalDate())
                && hours.stream().noneMatch(each -> each.to().isAfter(now.toLocalTime()))) {
            return say(hours.isEmpty() ? "today-off" : "today-over", calendar.formatNextOpening(now), "");
        }
        return hours.isEmpty()
                ? say("day-off", spoken(day), "")
                : say("day", spoken(day), hours.stream().map(Object::toString).collect(Collectors.joining("、")));
    }

    private boolean isUnknown(LocalDate day) {
        return calendar.unusualDays(day, day).isEmpty()
                && !publicCalendar.unusualDays(day, day).isEmpty();
    }

    private Optional<String> over(EverydayQuestions.Season season) {
        LocalDate today = now.toLocalDate();
        return today.datesUntil(today.plusMonths(MONTHS_AHEAD))
                .filter(day -> season.has(MonthDay.from(day))
                        && publicCalendar.holidays().contains(day))
                .findFirst()
                .map(day -> {
                    LocalDate first = endOfHoliday(day, -1);
                    LocalDate last = endOfHoliday(day, 1);
                    return isUnknown(day) || first.equals(last) ? on(day) : say("holiday", spoken(first), spoken(last));
                });
    }

    private LocalDate endOfHoliday(LocalDate day, int step) {
        LocalDate end = day;
        while (publicCalendar.holidays().contains(end.plusDays(step))) {
            end = end.plusDays(step);
        }
        return end;
    }

    private String spoken(LocalDate day) {
        return TimeReading.describe(now, day.atStartOfDay(), day.plusDays(1).atStartOfDay());
    }

    private String say(String kind, String time, String text) {
        return texts.render("answer-hours", Map.of("kind", kind, "name", name, "time", time, "text", text));
    }
}
