package org.bandeng.ticket.routing;

import java.time.Instant;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.TicketId;
import org.jspecify.annotations.Nullable;

/**
 * A request to an outside party, such as the road authority.
 *
 * @param request what staff have written for them; they see none of the resident's own words
 * @param staff who has asked
 * @param answer their latest answer; empty if there is none
 * @param answers how often they have answered
 */
public record Referral(
        long id,
        TicketId ticket,
        String party,
        String request,
        StaffId staff,
        Instant expiresAt,
        @Nullable Instant withdrawnAt,
        String answer,
        int answers,
        @Nullable Instant doneAt) {

    /** Whoever holds a link must not be able to flood the ticket and the staff's WeChat. */
    private static final int MAX_ANSWERS = 20;

    public boolean isValid(Instant now) {
        return withdrawnAt == null && expiresAt.isAfter(now);
    }

    public boolean takesAnswers() {
        return doneAt == null && answers < MAX_ANSWERS;
    }

    /** Returns the last part of a message key. */
    public String state(Instant now) {
        if (doneAt != null) {
            return "done";
        }
        if (!isValid(now)) {
            return withdrawnAt == null ? "expired" : "withdrawn";
        }
        return answers == 0 ? "open" : "answered";
    }
}
