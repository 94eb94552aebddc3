package org.bandeng.ticket;

import java.util.Locale;
import org.bandeng.data.Coded;

/** The status of a ticket. */
public enum TicketStatus implements Coded {
    /** Registered but not dispatched yet. */
    OPENED,
    /** 已派单: assigned to an office or a person. */
    DISPATCHED,
    /** 已接单: accepted by the assignee. */
    ACCEPTED,
    /** 处理中. */
    IN_PROGRESS,
    /** 等待中: on hold for the resident, parts or another office. */
    WAITING,
    /** 已办结: resolved, but not yet confirmed by the reporters. */
    RESOLVED,
    /** Closed with a {@link Resolution}. */
    CLOSED,
    /** Cancelled by the resident or staff. */
    WITHDRAWN,
    /** 已合并: replaced by another ticket. */
    MERGED;

    /** Returns whether the ticket still needs work. */
    public boolean isOpen() {
        return TicketAction.WITHDRAW.isPossibleFrom(this);
    }

    /** The name in the database. */
    public String stored() {
        return name().toLowerCase(Locale.ROOT);
    }
}
