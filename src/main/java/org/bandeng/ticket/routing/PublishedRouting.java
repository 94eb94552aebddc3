package org.bandeng.ticket.routing;

import java.time.Clock;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.PublishedDialogs;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Provides the routing rules of the currently published dialogs. */
@Component
@RequiredArgsConstructor
class PublishedRouting implements RoutingRules {

    static final String CALENDAR = "calendar.yaml";

    private final PublishedDialogs dialogs;
    private final Clock clock;
    private @Nullable CalendarVersion lastUsed;

    /**
     * The text of the calendar.
     *
     * @param since when this instance first used it; later deadlines were calculated with it
     */
    record CalendarVersion(String text, Instant since) {}

    @Override
    public Routing routing() {
        return dialogs.release().config(Routing.class);
    }

    @Override
    public BusinessCalendar calendar() {
        DialogRelease release = dialogs.release();
        use(release);
        return release.calendar();
    }

    CalendarVersion calendarVersion() {
        return use(dialogs.release());
    }

    private synchronized CalendarVersion use(DialogRelease release) {
        String text = release.texts().getOrDefault(CALENDAR, "");
        if (lastUsed == null || !lastUsed.text.equals(text)) {
            lastUsed = new CalendarVersion(text, clock.instant());
        }
        return lastUsed;
    }
}
