package org.bandeng.inbox;

import java.time.Instant;
import org.bandeng.community.StaffId;
import org.bandeng.nlu.PersonalData;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;

/**
 * One row of the queue: a ticket, or a conversation without an open ticket.
 *
 * @param number null: a conversation
 * @param title what the resident said first
 * @param subject the category of a ticket, the name of a resident
 * @param owner the person or the office that has it; empty: nobody
 * @param since when its reason began
 * @param lateSince the first deadline that it missed; null: none
 * @param mark 1 to 5; null: not rated
 */
public record QueueEntry(
        @Nullable TicketNumber number,
        long residentId,
        Reason reason,
        String title,
        String subject,
        String place,
        String owner,
        @Nullable StaffId ownerId,
        @Nullable TicketStatus status,
        int version,
        Instant since,
        @Nullable Instant dueAt,
        @Nullable Instant lateSince,
        @Nullable Integer mark,
        boolean unread) {

    /** Why it is in the queue, the most pressing first. */
    enum Reason {
        URGENT,
        WAITING,
        LATE,
        SOON,
        MENTIONED,
        DOORSTEP,
        CALLBACK,
        NONE,
        TALKING,
        UNFINISHED
    }

    public String path() {
        return number == null ? "/inbox/residents/" + residentId : "/inbox/tickets/" + number;
    }

    public boolean isOpen() {
        return status != null && status.isOpen();
    }

    public boolean isAcceptable() {
        return status != null && TicketAction.ACCEPT.isPossibleFrom(status);
    }

    /** The same without names and numbers of people. */
    public QueueEntry masked() {
        return new QueueEntry(
                number,
                residentId,
                reason,
                PersonalData.masked(title),
                subject,
                PersonalData.masked(place),
                owner,
                ownerId,
                status,
                version,
                since,
                dueAt,
                lateSince,
                mark,
                unread);
    }
}
