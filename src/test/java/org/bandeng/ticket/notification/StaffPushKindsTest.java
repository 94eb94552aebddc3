package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.yaml.NotificationFiles;
import org.junit.jupiter.api.Test;

/** Lists the kinds of push to staff, so that none is added without a test of who gets it. */
class StaffPushKindsTest {

    private static final String REPLIES =
            "work-(action-.*|ask|words|denied|unclear|appointment-(.*-reply|which|mention))";

    static final String[] ABOUT_A_VISIT = {
        "work-appointment-proposed",
        "work-appointment-agreed",
        "work-appointment-declined",
        "work-appointment-kept",
        "work-appointment-cancelled",
        "work-appointment-reminder"
    };

    private static final String[] ABOUT_AN_ESTATE = {
        "work-estate-unknown", "work-estate-presumed", "work-estate-possible", "work-estate-own", "work-estate-other"
    };

    private static final String[] ABOUT_A_QUOTE = {"work-quote-accepted", "work-quote-declined", "work-quote-unanswered"
    };

    /** A new kind of push needs a case in StaffPushesIT, JobTalkIT, JobChoicesIT, QuotesIT, NewsForStaffIT, BlockedCarIT, LeaveIT, WaitsIT, DangerQuestionIT, EstateAlarmsIT, TicketHoldersIT or DeliveredKnowledgeIT. */
    @Test
    void noKindOfPushIsLeftOut() {
        assertThat(pushesBeside(ABOUT_A_VISIT, ABOUT_AN_ESTATE, ABOUT_A_QUOTE))
                .containsExactlyInAnyOrder(
                        "work-offered",
                        "work-reminder",
                        "work-overdue",
                        "work-urged",
                        "work-added",
                        "work-resumed",
                        "work-mentioned",
                        "work-withdrawn",
                        "work-unassigned",
                        "work-merged",
                        "work-taken",
                        "work-taken-urgent",
                        "work-passed-on",
                        "work-passed-on-urgent",
                        "work-alerted",
                        "work-relocated",
                        "work-place-renamed",
                        "work-deadline-changed",
                        "work-postponed",
                        "work-resolved",
                        "work-details",
                        "work-number",
                        "work-returned",
                        "work-gone-up",
                        "work-merged-in",
                        "work-unmerged",
                        "work-unfollowed",
                        "work-rating-comment",
                        "work-because-carried-on",
                        "work-because-low-mark",
                        "work-because-not-fixed",
                        "work-offered-several",
                        "work-passed-on-several",
                        "work-unassigned-several",
                        "work-away",
                        "work-away-jobs",
                        "work-away-entered",
                        "work-back",
                        "work-back-entered",
                        "work-car-hint",
                        "work-car-owner",
                        "work-car-unreached",
                        "work-present-state",
                        "work-no-longer-yours",
                        "work-contact",
                        "work-outside",
                        "work-today",
                        "work-today-label",
                        "work-no-danger",
                        "work-referral-answered",
                        "work-referral-done",
                        "work-reported-done",
                        "work-danger-unanswered",
                        "work-person-requested",
                        "work-voice");
    }

    private static List<String> pushesBeside(String[]... groups) {
        List<String> grouped = Stream.of(groups).flatMap(Stream::of).toList();
        assertThat(NotificationFiles.names()).containsAll(grouped);
        return NotificationFiles.names().stream()
                .filter(name -> name.startsWith("work-") && !name.matches(REPLIES) && !grouped.contains(name))
                .toList();
    }
}
