package org.bandeng.inbox.web;

import java.time.Clock;
import java.time.LocalDate;
import lombok.RequiredArgsConstructor;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Lets pages warn that the calendar lacks a year, before deadlines fall on its holidays. */
@ControllerAdvice
@RequiredArgsConstructor
class CalendarAdvice {

    private final PublishedDialogs dialogs;
    private final Clock clock;

    /** Returns the year whose holidays are missing, or an empty string. */
    @ModelAttribute("unknownYear")
    String unknownYear() {
        return dialogs.release()
                .calendar()
                .missingYear(LocalDate.now(clock))
                .map(String::valueOf)
                .orElse("");
    }
}
