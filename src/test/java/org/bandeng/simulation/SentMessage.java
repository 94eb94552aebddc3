package org.bandeng.simulation;

import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/**
 * A reply or a notification as the program has stored it.
 *
 * @param to null for a caller without WeChat
 * @param ticketId 0 if it is not stored with the message
 * @param variables the stored values from which a template message is filled
 * @param byTelephone whether it becomes a row in the staff's list of calls if WeChat cannot deliver it
 */
record SentMessage(
        long id,
        long residentId,
        @Nullable Person to,
        long ticketId,
        String notice,
        String text,
        String variables,
        boolean byTelephone,
        LocalDateTime at) {

    /** Returns what it says about a ticket. */
    String about(TicketState ticket) {
        if (ticketId != 0 && !notice.isEmpty()) {
            return ticketId == ticket.id() ? text : "";
        }
        return Arrival.about(text, ticket);
    }
}
