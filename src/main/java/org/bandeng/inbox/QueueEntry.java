package org.bandeng.inbox;

import java.time.Instant;
import lombok.AccessLevel;
import lombok.With;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.appointment.Appointment;
import org.jspecify.annotations.Nullable;

/**
 * One row of the queue: a ticket, or a conversation without an open ticket.
 *
 * @param number the ticket number; null for a conversation
 * @param title what the resident said first
 * @param quotedId the message that the title of a conversation quotes, or null
 * @param subject the ticket's category; empty for a conversation
 * @param reporter the resident's name; empty if it is unknown, or hidden from the reader
 * @param assignee the name of the ticket's assignee, who need not be the one that has the conversation
 * @param owner the responsible person or office; empty if none
 * @param since when the reason began to apply
 * @param lateSince the first missed deadline, or null
 * @param mark the rating from 1 to 5; null if not rated
 * @param complained whether a complaint waits for a reaction, whatever the reason of the row
 * @param untranscribed whether the conversation with staff has a voice message without a transcript
 * @param firstPlace the place before any correction; it is not masked, so pages must not show it
 */
public record QueueEntry(
        @Nullable TicketNumber number,
        long residentId,
        Reason reason,
        @With(AccessLevel.PACKAGE) String title,
        @Nullable Long quotedId,
        String subject,
        @With(AccessLevel.PACKAGE) String reporter,
        @Nullable StaffId assigneeId,
        String assignee,
        String place,
        String owner,
        @Nullable StaffId ownerId,
        @Nullable TicketStatus status,
        int version,
        Instant since,
        @Nullable Instant dueAt,
        @Nullable Instant lateSince,
        @Nullable Integer mark,
        boolean unread,
        boolean complained,
        boolean untranscribed,
        @Nullable Appointment appointment,
        @Nullable PlaceId firstPlaceId,
        String firstPlace) {

    /** Why an entry is in the queue, in order of priority. */
    enum Reason {
        URGENT,
        /** The bot has asked whether somebody is in danger, and got no answer. */
        DANGER,
        TODAY,
        WAITING,
        COMPLAINED,
        LATE,
        SOON,
        MENTIONED,
        HOME_VISIT,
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

    /** Returns a copy whose title has the present place instead of one that was corrected. */
    QueueEntry withCorrectedPlace(PlaceDirectory directory) {
        return firstPlace.isEmpty() || place.isEmpty() || place.startsWith(firstPlace)
                ? this
                : withTitle(
                        FormerAddress.of(firstPlace, firstPlaceId, directory).replaceIn(title, place));
    }

    /** Returns a copy with the texts and the visit of a ticket that has been masked. */
    QueueEntry showing(Ticket seen) {
        return new QueueEntry(
                number,
                residentId,
                reason,
                seen.words().isEmpty() ? seen.summary() : seen.words(),
                quotedId,
                subject,
                "",
                assigneeId,
                assignee,
                seen.placeText(),
                owner,
                ownerId,
                status,
                version,
                since,
                dueAt,
                lateSince,
                mark,
                unread,
                complained,
                untranscribed,
                seen.appointment(),
                firstPlaceId,
                firstPlace);
    }
}
