package org.bandeng.ticket.chat;

import java.time.Instant;
import java.util.List;
import org.bandeng.community.PlaceId;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jspecify.annotations.Nullable;

/**
 * A ticket that a resident reported or follows, with the time of the last message about it.
 *
 * @param title the category's display name
 * @param words the resident's original report; empty for a neighbour's ticket
 * @param place the place text; for a neighbour's ticket it omits the room and may be empty
 * @param own whether the resident reported it
 * @param about keywords that residents use to refer to this category: 灯, 照明
 * @param changedAt the time of its last change
 * @param toldAt the time of the last message to the resident about it, or else its opening time
 * @param surveyAt when the pending rating request was sent; null if there is none
 */
public record RecentTicket(
        TicketNumber number,
        String title,
        List<String> about,
        String words,
        String place,
        @Nullable PlaceId placeId,
        boolean own,
        TicketStatus status,
        Instant changedAt,
        Instant toldAt,
        @Nullable Instant surveyAt) {

    public RecentTicket {
        about = List.copyOf(about);
    }

    /** Returns the words as if they had named this ticket's place. */
    Input.Words locate(Input.Words input) {
        if (placeId == null) {
            return input;
        }
        Candidate candidate = new Candidate(String.valueOf(placeId.value()), place);
        return new Input.Words(
                input.text(),
                input.tapped(),
                input.analysis().withPlace(new PlaceMatch(List.of(candidate), true, true)));
    }

    boolean isOpen() {
        return status.isOpen();
    }
}
