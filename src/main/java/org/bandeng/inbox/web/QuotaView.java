package org.bandeng.inbox.web;

import org.bandeng.community.Resident;
import org.bandeng.notification.QuotaStatus;
import org.bandeng.ui.Times;

/**
 * How a resident can be reached now, for who is about to write.
 *
 * @param kind open, closed, unfollowed or erased; the words for it are in the messages
 * @param left messages that may still be sent
 * @param until when that ends; empty: it has
 * @param untilAt the same for a clock, ISO 8601
 */
record QuotaView(String kind, int left, String until, String untilAt) {

    static QuotaView of(Resident resident, QuotaStatus quotaStatus, Times times) {
        String until = quotaStatus.serviceUntil() == null ? "" : times.show(quotaStatus.serviceUntil());
        String at = String.valueOf(quotaStatus.serviceUntil());
        if (resident.isErased()) {
            return new QuotaView("erased", 0, "", "");
        }
        if (!quotaStatus.followed()) {
            return new QuotaView("unfollowed", 0, "", "");
        }
        if (quotaStatus.takesText()) {
            return new QuotaView("open", quotaStatus.serviceLeft(), until, at);
        }
        return new QuotaView(until.isEmpty() ? "closed" : "used-up", 0, until, "");
    }
}
