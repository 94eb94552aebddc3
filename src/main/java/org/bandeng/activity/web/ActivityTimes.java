package org.bandeng.activity.web;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import org.bandeng.activity.Activity;
import org.bandeng.ui.Form;

/** Reads and writes the two time fields of an activity's form. */
record ActivityTimes(Activity.Kind kind, Clock clock) {

    Instant start(Form form) {
        return time(form, "start", 8);
    }

    Instant end(Form form) {
        return time(form, "end", 21);
    }

    /** A duty list has times without days, and works have days without times. */
    private Instant time(Form form, String field, int hour) {
        LocalDateTime time = switch (kind) {
            case DUTY -> LocalDate.now(clock).atTime(form.<LocalTime>parsed(field, LocalTime::parse));
            case WORKS -> form.parsed(field, LocalDate::parse).atTime(hour, 0);
            default -> form.parsed(field, LocalDateTime::parse);
        };
        return time.atZone(clock.getZone()).toInstant();
    }

    /** Returns a time as its field shows it. */
    String show(Instant time) {
        LocalDateTime local = LocalDateTime.ofInstant(time, clock.getZone());
        return switch (kind) {
            case DUTY -> local.toLocalTime().toString();
            case WORKS -> local.toLocalDate().toString();
            default -> local.toString();
        };
    }
}
