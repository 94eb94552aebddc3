package org.bandeng.topic;

import java.time.Instant;
import org.bandeng.community.ResidentId;
import org.bandeng.ticket.TicketNumber;
import org.jspecify.annotations.Nullable;

/**
 * Something that was said or shown in a topic.
 *
 * @param author a party of a closed topic, or the option that a voter chose; empty: anonymous
 * @param ticketNumber the ticket that it became; null: none
 * @param round counts the entries of one author and kind from 1
 */
public record TopicEntry(
        long id,
        long topicId,
        Kind kind,
        @Nullable ResidentId residentId,
        String author,
        String content,
        @Nullable Long mediaId,
        @Nullable TicketNumber ticketNumber,
        int round,
        Instant at) {

    /** What an entry is. */
    public enum Kind {
        FOR,
        AGAINST,
        COMMENT,
        MINUTES,
        /** A line of the minutes that becomes an action item when the meeting ends. */
        RESOLUTION,
        PROGRESS,
        /** What a resident says about the result. */
        FEEDBACK,
        /** What a party tells the mediator. The other side does not see it. */
        STATEMENT,
        OFFER,
        TERMS
    }
}
