package org.bandeng.ticket.search;

import java.time.Instant;
import lombok.With;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.data.Coded;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.TicketVisibility;
import org.jspecify.annotations.Nullable;

/**
 * The criteria of a ticket list. Null and empty values match everything.
 *
 * @param view the predefined subset
 * @param visibility the tickets that the user may see
 * @param assignee the current assignee
 * @param places the area
 * @param mark a rating that the ticket received
 * @param from the earliest opening time, inclusive
 * @param until the latest opening time, exclusive
 * @param text space-separated words that must all occur in the number, place or summary as the user sees them; for
 *     users who see residents also a reporter's name, or 居民 plus a reporter's id
 * @param inRegister whether a reporter's name in the household register counts; the API does not reveal it
 * @param byDeadline whether to sort by deadline; otherwise urgent tickets come first, then the most recently changed
 */
@With
public record TicketFilter(
        View view,
        TicketVisibility visibility,
        @Nullable TicketStatus status,
        String category,
        @Nullable StaffId assignee,
        @Nullable Level level,
        @Nullable Scope places,
        @Nullable Integer mark,
        @Nullable Instant from,
        @Nullable Instant until,
        String tag,
        String text,
        boolean inRegister,
        boolean byDeadline) {

    public TicketFilter {
        byDeadline |= view.isAboutTime();
    }

    /** A predefined subset of tickets. */
    public enum View implements Coded {
        /** All tickets. */
        ALL,
        /** Open tickets. */
        OPEN,
        /** 待派单: open tickets without an assignee. */
        UNASSIGNED,
        /** 即将超时: open tickets close to their deadline. */
        SOON,
        /** 已超时: open tickets that have missed a deadline. */
        OVERDUE,
        /** 当天办: open tickets that cannot wait for the next working day. */
        TODAY,
        /** 居民投诉: tickets in any status with a complaint that nobody has reacted to. */
        COMPLAINED,
        /** 待回复: open tickets whose resident is waiting for a staff reply. */
        TO_ANSWER,
        /** 提到我的: tickets in any status on which a colleague mentioned the user. */
        MENTIONED,
        /** Staff have found them to be no request. */
        DISCARDED;

        private boolean isAboutTime() {
            return this == SOON || this == OVERDUE;
        }
    }

    /** Starts a filter for a view of the tickets that a user may see. */
    public static TicketFilter in(View view, TicketVisibility visibility) {
        return new TicketFilter(view, visibility, null, "", null, null, null, null, null, null, "", "", false, false);
    }
}
