package org.bandeng.ticket.parking;

import java.util.List;
import org.bandeng.community.ResidentId;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.jspecify.annotations.Nullable;

/**
 * A car on a ticket, without anything that names its owner.
 *
 * @param registered whether the register has it, as far as the member of staff may look
 * @param reachable those of its owners whom WeChat lets us write to now
 */
public record Car(
        String plate,
        boolean registered,
        List<ResidentId> reachable,
        @Nullable MoveRequest request) {

    /** Whether an event is the note of what this car's owner has answered. */
    public boolean isAnswer(TicketEvent event) {
        return request != null
                && event.action() == TicketAction.NOTE
                && event.isPrivate()
                && event.actor().equals(Actor.SYSTEM)
                && event.note().contains(request.endOfPlate());
    }
}
