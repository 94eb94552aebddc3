package org.bandeng.simulation;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the shipped office hours minute by minute, which is slow but plainly right. */
final class OfficeHours {

    private static final Set<LocalDate> HOLIDAYS =
            Stream.concat(days("2026-09-25", 3), days("2026-10-01", 7)).collect(Collectors.toSet());
    private static final LocalDate WORKING_SATURDAY = LocalDate.parse("2026-10-10");

    private OfficeHours() {}

    private static Stream<LocalDate> days(String first, int count) {
        return Stream.iterate(LocalDate.parse(first), day -> day.plusDays(1)).limit(count);
    }

    /** Returns the weekday whose hours a day has. */
    static DayOfWeek countsAs(LocalDate day) {
        if (day.equals(WORKING_SATURDAY)) {
            return DayOfWeek.MONDAY;
        }
        return HOLIDAYS.contains(day) ? DayOfWeek.SUNDAY : day.getDayOfWeek();
    }

    /** Returns the time at which so many minutes have been worked. */
    static LocalDateTime after(LocalDateTime start, long minutes, Predicate<LocalDateTime> counts) {
        LocalDateTime time = start;
        for (long left = minutes; left > 0; time = time.plusMinutes(1)) {
            left -= counts.test(time) ? 1 : 0;
        }
        return time;
    }

    static long minutesBetween(LocalDateTime start, LocalDateTime end, Predicate<LocalDateTime> counts) {
        return Stream.iterate(start, end::isAfter, time -> time.plusMinutes(1))
                .filter(counts)
                .count();
    }

    static boolean isOpen(LocalDateTime time) {
        int minute = time.getHour() * 60 + time.getMinute();
        boolean morning = minute >= 9 * 60 && minute < 12 * 60;
        boolean afternoon = minute >= 14 * 60 && minute < 17 * 60 + 30;
        return switch (countsAs(time.toLocalDate())) {
            case SUNDAY -> false;
            case SATURDAY -> morning;
            default -> morning || afternoon;
        };
    }
}
