package org.bandeng.portal.web;

import java.util.List;
import org.bandeng.conversation.history.Attachments.Attachment;
import org.bandeng.ticket.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * A ticket as its resident sees it.
 *
 * @param problem what the resident has reported, in a few words
 * @param status the status, worded as in the chat
 * @param steps the history, latest first
 * @param result the step that has resolved it; null unless it stands resolved
 * @param proposed the time of a visit that waits for the resident's answer, or null
 * @param visits the times that the resident can propose
 * @param deniable whether the resident can say that it is not fixed
 * @param rating whether to ask for a rating
 * @param checking whether to ask if the repair has lasted
 * @param mark the latest rating, or null
 * @param withdrawable whether the ticket can still be withdrawn
 * @param restorable whether the resident can still take the withdrawal back
 */
record TicketView(
        Ticket ticket,
        String problem,
        String status,
        String who,
        String opened,
        List<Step> steps,
        List<Attachment> media,
        @Nullable Step result,
        @Nullable VisitChoice proposed,
        List<VisitChoice> visits,
        boolean deniable,
        boolean rating,
        boolean checking,
        @Nullable Integer mark,
        boolean withdrawable,
        boolean restorable) {

    /**
     * One entry of the history.
     *
     * @param note the note that the resident may read; empty if none
     */
    record Step(String time, String what, String note) {}
}
