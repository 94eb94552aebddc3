package org.bandeng.activity;

import java.time.Clock;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Locale;
import java.util.stream.IntStream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.springframework.stereotype.Component;

/** Words the notices of activities. */
@Component
@RequiredArgsConstructor
public class ActivityNotices {

    /** The chat command that signs up. */
    public static final String SIGN_UP = "activity-sign-up";

    /** The chat command that the QR code of a poster runs. */
    public static final String POSTER = "activity-poster";

    private final Clock clock;

    /** A notice with the blanks that every activity has. */
    public Notice notice(String name, Activity activity) {
        return Notice.of(name)
                .with(NotificationTexts.KIND, activity.kind().name().toLowerCase(Locale.ROOT))
                .with("number", activity.id())
                .with("title", activity.title())
                .with("summary", activity.description())
                .with("place", activity.venue())
                .with("time", time(activity));
    }
    /** A notice about one day of a duty list. */
    public Notice notice(String name, Activity activity, Shift shift) {
        return notice(name, activity)
                .with("time", ChineseDates.format(shift.day()) + time(activity))
                .naming(shift.residentId(), shift.name());
    }
    /** The announcement, with the question that signs up. */
    public Notice invitation(Activity activity) {
        ChatQuestion.Type type = activity.kind() == Activity.Kind.DUTY
                ? ChatQuestion.Type.MULTIPLE_CHOICE
                : ChatQuestion.Type.SINGLE_CHOICE;
        ChatQuestion question = ChatQuestion.of(type, SIGN_UP, activity.id()).withContext(activity.title());
        if (activity.kind() == Activity.Kind.WORKS) {
            return notice("works-announced", activity)
                    .asking(ChatQuestion.of(ChatQuestion.Type.NONE, SIGN_UP, activity.id()))
                    .with("text", activity.noiseHours())
                    .with("next", ChineseDates.format(LocalDate.ofInstant(activity.startsAt(), clock.getZone())))
                    .with("due", ChineseDates.format(LocalDate.ofInstant(activity.endsAt(), clock.getZone())));
        }
        if (activity.slot(1).isEmpty()) {
            return notice("activity-invitation", activity).asking(question);
        }
        return notice(activity.kind() == Activity.Kind.DUTY ? "duty-invitation" : "activity-slots", activity)
                .asking(question.withOptions(
                        IntStream.rangeClosed(1, activity.slots().size())
                                .mapToObj(slot -> ChatQuestion.Option.of(slot, activity.slot(slot)))
                                .toList()));
    }
    /** When it is, as people say it. */
    public String time(Activity activity) {
        LocalDateTime start = LocalDateTime.ofInstant(activity.startsAt(), clock.getZone());
        LocalDateTime end = LocalDateTime.ofInstant(activity.endsAt(), clock.getZone());
        return switch (activity.kind()) {
            case DUTY -> start.toLocalTime() + "–" + end.toLocalTime();
            case WORKS -> ChineseDates.format(start.toLocalDate()) + "–" + ChineseDates.format(end.toLocalDate());
            default ->
                ChineseDates.format(start) + "–"
                        + (start.toLocalDate().equals(end.toLocalDate())
                                ? end.toLocalTime()
                                : ChineseDates.format(end));
        };
    }
}
