package org.bandeng.setup.settings.web;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.PhoneContacts;
import org.bandeng.conversation.history.DialogHistory;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.ops.privacy.RetentionJob;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ui.Times;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import reactor.core.publisher.Mono;

/** Adds the opening hours and the retention periods to the routing page. */
@ControllerAdvice
@RequiredArgsConstructor
class RulesAdvice {

    /** The number of days ahead that the calendar shows. */
    private static final int DAYS_SHOWN = 120;

    private static final Set<String> PAGES = Set.of("/inbox/routing", "/inbox/rules");

    private final PublishedDialogs dialogs;
    private final RetentionJob retention;
    private final Transcript transcript;
    private final AuditLog audit;
    private final Times times;

    /** A day whose opening hours differ from the usual ones for its weekday. */
    record Day(LocalDate date, String weekday, String hours) {}

    /** A retention period. The days are null if the data is kept while its owner exists, or forever. */
    record RetentionRow(String name, @Nullable Long days, String oldest) {}

    /** With the exchange as a parameter, Spring would take the response for written and drop all other attributes. */
    @ModelAttribute
    Mono<Void> addTo(ServerHttpRequest request, Model model) {
        if (!PAGES.contains(request.getPath().value())) {
            return Mono.empty();
        }
        return transcript
                .oldestMessageTime()
                .map(times::show)
                .defaultIfEmpty("")
                .doOnNext(oldest -> {
                    calendar(dialogs.release().calendar(), model);
                    model.addAttribute("kept", retentionRows(oldest));
                    model.addAttribute(
                            "keptTooShort",
                            retention.conversations().tooShort()
                                    || audit.retention().tooShort());
                })
                .then();
    }

    private void calendar(BusinessCalendar calendar, Model model) {
        LocalDate today = times.now().atZone(times.zone()).toLocalDate();
        model.addAttribute("week", calendar.formatWeeklyHours());
        model.addAttribute(
                "days",
                calendar.unusualDays(today, today.plusDays(DAYS_SHOWN)).stream()
                        .map(day -> day(day, calendar))
                        .toList());
    }

    private static Day day(LocalDate date, BusinessCalendar calendar) {
        return new Day(
                date,
                "一二三四五六日".substring(date.getDayOfWeek().getValue() - 1).substring(0, 1),
                String.join(
                        "、",
                        calendar.hoursOn(date).stream()
                                .map(BusinessCalendar.Hours::toString)
                                .toList()));
    }

    private List<RetentionRow> retentionRows(String oldest) {

        return List.of(
                new RetentionRow(
                        "conversations", retention.conversations().days().orElse(null), oldest),
                new RetentionRow("callers", PhoneContacts.RETENTION.toDays(), ""),
                new RetentionRow("recordings", DialogHistory.RETENTION.toDays(), ""),
                new RetentionRow("audit", audit.retention().days().orElse(null), ""),
                new RetentionRow("tickets", null, ""),
                new RetentionRow("left", null, ""));
    }
}
