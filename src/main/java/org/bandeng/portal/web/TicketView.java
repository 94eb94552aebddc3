package org.bandeng.portal.web;

import java.util.List;
import org.bandeng.conversation.history.Attachments.Attachment;
import org.bandeng.ticket.Ticket;
import org.jspecify.annotations.Nullable;

/**
 * A ticket as its resident sees it.
 *
 * @param status the status, worded as in the chat
 * @param steps the history, latest first
 * @param rating whether to ask for a rating
 * @param checking whether to ask if the repair has lasted
 * @param mark the latest rating, or null
 * @param withdrawable whether the ticket can still be withdrawn
 * @param restorable whether the resident can still take the withdrawal back
 */
record TicketView(
        Ticket ticket,
        String status,
        String who,
        String opened,
        List<Step> steps,
        List<Attachment> media,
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
