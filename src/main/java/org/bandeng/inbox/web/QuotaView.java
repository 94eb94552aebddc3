package org.bandeng.inbox.web;

import org.bandeng.community.Resident;
import org.bandeng.notification.QuotaStatus;
import org.bandeng.ui.Times;

/**
 * A resident's current message quota, shown to staff before they reply.
 *
 * @param kind open, closed, used-up, only-replies, unfollowed or erased; the message bundle has a text for each
 * @param left how many messages may still be sent
 * @param until when the messaging window closes; empty if it is closed
 * @param untilAt the same time in ISO 8601; empty unless the kind is open
 */
record QuotaView(String kind, int left, String until, String untilAt) {

    /** With fewer messages left, a reply may take the place of a ticket's next notice. */
    private static final int AMPLE = 3;

    /** Returns whether staff need not think about it. */
    public boolean isAmple() {
        return left >= AMPLE;
    }

    static QuotaView of(Resident resident, QuotaStatus quotaStatus, Times times) {
        String until = quotaStatus.serviceUntil() == null ? "" : times.show(quotaStatus.serviceUntil());
        String at = String.valueOf(quotaStatus.serviceUntil());
        if (resident.isErased()) {
            return new QuotaView("erased", 0, "", "");
        }
        if (!quotaStatus.followed()) {
            return new QuotaView("unfollowed", 0, "", "");
        }
        if (quotaStatus.onlyReplies()) {
            return new QuotaView("only-replies", 0, "", "");
        }
        if (quotaStatus.allowsText()) {
            return new QuotaView("open", quotaStatus.serviceLeft(), until, at);
        }
        return new QuotaView(until.isEmpty() ? "closed" : "used-up", 0, until, "");
    }
}
