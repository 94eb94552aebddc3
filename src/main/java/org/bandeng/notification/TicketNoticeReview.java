package org.bandeng.notification;

import org.bandeng.community.ResidentId;
import reactor.core.publisher.Mono;

/** The port that compares a waiting notice with its ticket. The tickets implement it. */
public interface TicketNoticeReview {

    /** Returns the notice with the present place and deadline; empty if its news is no longer true. */
    Mono<WaitingNotice> review(WaitingNotice notice);

    /** Tells the recipient of a dropped notice the ticket's present state, unless they learn it in another way. */
    Mono<Void> replace(WaitingNotice dropped);

    /** Returns the id of the event that last made a ticket an open emergency; empty if it is none. */
    Mono<Long> startOfAlarm(long ticketId);

    /** Returns whether a ticket's result is still to come for a resident. */
    Mono<Boolean> awaitsResult(ResidentId resident);
}
