package org.bandeng.ticket.chat;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.bandeng.chinese.ChineseDates;

/**
 * A deadline as a person would say it: 明天上午, 今天下午5点半. It is only ever rounded up, so that the promise stays true.
 *
 * @param time the words that follow the day
 */
record SpokenDeadline(LocalDate day, String time) {

    /** An emergency is due within minutes, and half an hour more would sound careless. */
    private static final Duration IMMINENT = Duration.ofHours(1);

    /** Somebody who waits this evening wants the hour, even if it lies after midnight. */
    private static final Duration SOON = Duration.ofHours(3);

    static SpokenDeadline of(LocalDateTime due, LocalDateTime now) {
        Duration left = Duration.between(now, due);
        LocalDateTime minute = due.truncatedTo(ChronoUnit.MINUTES);
        if (left.abs().compareTo(IMMINENT) <= 0) {
            return byClock(roundedUp(minute, 5));
        }
        boolean near = dayOf(minute).equals(now.toLocalDate()) || left.abs().compareTo(SOON) <= 0;
        return near ? byClock(roundedUp(minute, 30)) : new SpokenDeadline(dayOf(minute), partOfDay(minute));
    }

    /** Returns 这周六 or 下周一 for a day after 后天; empty if it is sooner, or later than next week. */
    Optional<String> weekday(LocalDate today) {
        long weeks = ChronoUnit.WEEKS.between(today.with(DayOfWeek.MONDAY), day);
        return day.isAfter(today.plusDays(2)) && weeks <= 1
                ? Optional.of((weeks == 1 ? "下" : "这") + ChineseDates.format(day.getDayOfWeek()))
                : Optional.empty();
    }

    private static LocalDateTime roundedUp(LocalDateTime time, int minutes) {
        return time.plusMinutes(Math.floorMod(-time.getMinute(), minutes));
    }

    /** Midnight ends the day before. */
    private static LocalDate dayOf(LocalDateTime time) {
        return time.minusMinutes(1).toLocalDate();
    }

    private static String partOfDay(LocalDateTime due) {
        LocalTime time = due.toLocalTime();
        if (time.equals(LocalTime.MIDNIGHT) || time.isAfter(LocalTime.of(18, 0))) {
            return "晚上";
        }
        return time.isBefore(LocalTime.NOON) ? "上午" : time.getHour() == 12 ? "中午" : "下午";
    }

    private static SpokenDeadline byClock(LocalDateTime time) {
        int hour = time.toLocalTime().equals(LocalTime.MIDNIGHT) ? 24 : time.getHour();
        int minute = time.getMinute();
        return new SpokenDeadline(
                dayOf(time),
                (hour < 6 ? "凌晨" : partOfDay(time.withMinute(0)))
                        + (hour > 12 ? hour - 12 : hour) + "点"
                        + (minute == 0 ? "" : minute == 30 ? "半" : minute + "分"));
    }
}
