package org.bandeng.portal.web;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bandeng.ticket.appointment.Appointment;
import org.jspecify.annotations.Nullable;

/**
 * A time for a visit that a resident can choose with one tap.
 *
 * @param value its start and end in a form's field
 */
record VisitChoice(String value, String text) {

    private static final int DAYS = 7;
    private static final Pattern VALUE = Pattern.compile("([0-9]{1,11})-([0-9]{1,11})");

    /** The hours at which the morning and the afternoon begin and end, as the chat reads 上午 and 下午. */
    private static final List<Integer> HOURS = List.of(8, 12, 18);

    /** Somebody needs this long to get there. */
    private static final Duration NOTICE = Duration.ofHours(1);

    static VisitChoice of(Appointment time, Clock clock) {
        return new VisitChoice(time.start().getEpochSecond() + "-" + time.end().getEpochSecond(), time.text(clock));
    }

    /** Returns the mornings and afternoons of the coming week. */
    static List<VisitChoice> coming(Clock clock) {
        LocalDate today = LocalDate.now(clock);
        return today.datesUntil(today.plusDays(DAYS))
                .flatMap(day -> IntStream.range(1, HOURS.size())
                        .mapToObj(part -> Appointment.of(
                                day.atTime(HOURS.get(part - 1), 0), day.atTime(HOURS.get(part), 0), clock.getZone())))
                .filter(time -> !time.isOver(clock.instant().plus(NOTICE)))
                .map(time -> of(time, clock))
                .toList();
    }

    /** Returns empty for anything but a {@link #value}. */
    static Optional<Appointment> parse(@Nullable String value) {
        Matcher matcher = VALUE.matcher(Objects.requireNonNullElse(value, ""));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Instant start = Instant.ofEpochSecond(Long.parseLong(matcher.group(1)));
        Instant end = Instant.ofEpochSecond(Long.parseLong(matcher.group(2)));
        return end.isBefore(start) ? Optional.empty() : Optional.of(new Appointment(start, end));
    }
}
