package org.bandeng.ticket.parking;

import java.time.Instant;
import org.bandeng.community.StaffId;
import org.bandeng.data.Coded;
import org.bandeng.ticket.TicketId;

/** The latest request to the owner of one car on a ticket. */
public record MoveRequest(long id, TicketId ticket, String plate, StaffId staff, State state, Instant at) {

    String endOfPlate() {
        return plate.substring(plate.length() - 3);
    }

    /** How far a request has got. */
    public enum State implements Coded {
        SENDING,
        /** WeChat has accepted the message. */
        SENT,
        UNREACHED,
        /** Staff say that they have spoken to the owner. */
        CALLED
    }
}
