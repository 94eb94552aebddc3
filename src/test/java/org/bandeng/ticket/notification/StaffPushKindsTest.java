package org.bandeng.ticket.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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

    /** A new kind of push needs a case in StaffPushesIT, JobTalkIT, NewsForStaffIT, BlockedCarIT, LeaveIT, WaitsIT, DangerQuestionIT or DeliveredKnowledgeIT. */
    @Test
    void noKindOfPushIsLeftOut() {
        assertThat(NotificationFiles.names())
                .filteredOn(name -> name.startsWith("work-") && !name.matches(REPLIES))
                .contains(ABOUT_A_VISIT)
                .filteredOn(name -> !List.of(ABOUT_A_VISIT).contains(name))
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
                        "work-danger-unanswered",
                        "work-person-requested",
                        "work-voice");
    }
}
