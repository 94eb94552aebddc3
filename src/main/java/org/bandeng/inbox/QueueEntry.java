package org.bandeng.inbox;

import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import lombok.AccessLevel;
import lombok.With;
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
 * @param title the ticket's gist, or what the resident said first
 * @param quotedId the message that the title of a conversation quotes, or null
 * @param subject the ticket's category; empty for a conversation
 * @param reporter the resident's name; empty if it is unknown, or hidden from the reader
 * @param owner the ticket's assignee or office, or who has the conversation; empty if nobody
 * @param since when the reason began to apply
 * @param lateSince the first missed deadline, or null
 * @param mark the rating from 1 to 5; null if not rated
 * @param complained whether a complaint waits for a reaction, whatever the reason of the row
 * @param untranscribed whether the conversation with staff has a voice message without a transcript
 * @param waits whether the resident waits for a person; {@code reason} may be a graver one
 * @param passedOn whether the bot has passed words on that nobody has answered; {@code reason} may be a graver one
 * @param hasMoreWords whether a conversation has waiting messages besides the one in its title
 * @param lastMessageId the conversation's last message when the row was read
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
        String place,
        String owner,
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
        boolean waits,
        boolean passedOn,
        boolean discarded,
        long lastMessageId,
        boolean hasMoreWords) {

    /** Why an entry is in the queue, in order of priority. */
    public enum Reason {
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
        /** The bot could not place the words. Most are chatter, which must not bury work. */
        PASSED_ON,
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

    /** Returns every reason to show beside the title, so that none hides another. The time shows that a row is late. */
    public List<Reason> badges() {
        Set<Reason> all = EnumSet.of(reason);
        Map.of(Reason.WAITING, waits, Reason.PASSED_ON, passedOn, Reason.COMPLAINED, complained)
                .forEach((other, applies) -> {
                    if (applies) {
                        all.add(other);
                    }
                });
        all.removeAll(Set.of(Reason.NONE, Reason.LATE));
        return List.copyOf(all);
    }

    /** Returns whether the row's conversation can be marked as done without opening it. The row must show all that waits. */
    public boolean isCompletable() {
        return number == null
                && !hasMoreWords
                && !EnumSet.of(Reason.NONE, Reason.DANGER, Reason.MENTIONED, Reason.HOME_VISIT)
                        .contains(reason);
    }

    /** Returns a copy with the place and the visit of a ticket that has been masked. */
    QueueEntry showing(Ticket seen) {
        return new QueueEntry(
                number,
                residentId,
                reason,
                title,
                quotedId,
                subject,
                "",
                assigneeId,
                seen.placeText(),
                owner,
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
                false,
                false,
                discarded,
                0,
                false);
    }
}
