package org.bandeng.wechat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bandeng.dialog.yaml.NotificationFiles;
import org.bandeng.notification.NoticeTemplates;

/**
 * Says whose templates a notice uses if {@code templates.yaml} does not list it. An office's file cannot name the notices that came
 * after it was written. Each needs a label, or it would look like the other.
 */
final class StandInNotices {

    private static final Map<String, String> STAND_INS = Map.of(
            "relocated", "progress",
            "merged", "progress",
            "present-state", "progress",
            "reply", "staff-message",
            "negotiation-share-waiting", "negotiation-offer-shared",
            "outage-reminder", "outage-announced",
            "outage-continues", "outage-announced",
            "outage-excluded", "outage-announced",
            "outage-elsewhere", "outage-announced");

    /** Every release has listed these, so an office has taken them out on purpose. */
    private static final Set<String> LEFT_OUT_BY_CHOICE = Set.of(
            "work-reminder",
            "work-overdue",
            "work-urged",
            "work-added",
            "work-resumed",
            "work-unassigned",
            "work-taken",
            "work-withdrawn",
            "work-mentioned");

    private static final Set<String> NOTICES = Set.copyOf(NotificationFiles.names());

    private StandInNotices() {}

    static Optional<String> of(String notice) {
        boolean work = notice.startsWith("work-")
                && NOTICES.contains(NoticeTemplates.LABEL + "-" + notice)
                && !LEFT_OUT_BY_CHOICE.contains(notice);
        return work ? Optional.of("work-offered") : Optional.ofNullable(STAND_INS.get(notice));
    }
}
