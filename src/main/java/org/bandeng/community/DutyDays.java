package org.bandeng.community;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bandeng.community.BusinessCalendar.Hours;

/**
 * Applies the office's calendar to weekly duty hours. A shift on all of Monday to Friday is for working days (工作日), and one on just
 * Saturday and Sunday is for days off (周末). A daily shift and a rota of single weekdays go on through holidays. Pure.
 */
final class DutyDays {

    private static final Set<DayOfWeek> WORKING_WEEK = EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
    private static final Set<DayOfWeek> WEEKEND = EnumSet.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);
    private static final LocalTime LAST_MINUTE = LocalTime.of(23, 59);

    private DutyDays() {}

    static boolean isOnDuty(BusinessCalendar duty, BusinessCalendar office, LocalDateTime now) {
        // Every assignment asks this for each holder of a role, and most days are ordinary.
        if (!isUnusual(now.toLocalDate(), office)
                && !isUnusual(now.toLocalDate().minusDays(1), office)) {
            return duty.isOpen(now);
        }
        return duty.week().values().stream()
                .flatMap(List::stream)
                .filter(hours -> hours.has(now.toLocalTime()))
                .distinct()
                .anyMatch(hours -> isWorked(hours, duty, office, now.toLocalDate()));
    }

    private static boolean isUnusual(LocalDate date, BusinessCalendar office) {
        return office.holidays().contains(date) || office.workdays().contains(date);
    }

    /** A night shift is stored as two spans, and both belong to the day on which it begins. */
    private static boolean isWorked(Hours hours, BusinessCalendar duty, BusinessCalendar office, LocalDate today) {
        Set<DayOfWeek> days = daysWith(duty, hours::equals);
        Set<DayOfWeek> daysBefore = days.stream().map(day -> day.minus(1)).collect(Collectors.toSet());
        boolean endsNightShift = beginsDay(hours)
                && !endsDay(hours)
                && daysWith(duty, each -> endsDay(each) && !beginsDay(each)).containsAll(daysBefore);
        return endsNightShift ? includes(daysBefore, today.minusDays(1), office) : includes(days, today, office);
    }

    private static boolean includes(Set<DayOfWeek> days, LocalDate date, BusinessCalendar office) {
        boolean followsCalendar = days.containsAll(WORKING_WEEK) || days.equals(WEEKEND);
        if (followsCalendar && office.workdays().contains(date)) {
            return days.containsAll(WORKING_WEEK);
        }
        return (followsCalendar && office.holidays().contains(date))
                ? days.containsAll(WEEKEND)
                : days.contains(date.getDayOfWeek());
    }

    private static Set<DayOfWeek> daysWith(BusinessCalendar duty, Predicate<Hours> wanted) {
        return duty.week().entrySet().stream()
                .filter(day -> day.getValue().stream().anyMatch(wanted))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static boolean beginsDay(Hours hours) {
        return hours.from().equals(LocalTime.MIDNIGHT);
    }

    private static boolean endsDay(Hours hours) {
        return !hours.to().isBefore(LAST_MINUTE);
    }
}
