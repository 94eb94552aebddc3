package org.bandeng.ticket;

import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.nlu.danger.Helpline;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/**
 * Finds the helpline of an emergency in all that its reporter has written since. It is not stored, so it holds for every way into a
 * ticket, for any script, and for the tickets of earlier releases.
 */
@Service
@RequiredArgsConstructor
public class Helplines {

    /** Bounds the work for an emergency that stays open for weeks. */
    private static final int MAX_MESSAGES = 200;

    private final TicketRepository tickets;
    private final Transcript messages;

    /** Returns {@link Helpline#NONE} for a ticket that is no open emergency. */
    public Mono<Helpline> of(TicketNumber number) {
        return tickets.byNumber(number)
                .filter(ticket -> ticket.urgent() && ticket.status().isOpen())
                .flatMapMany(ticket -> messages.textsSince(ticket.resident(), ticket.openedAt(), MAX_MESSAGES)
                        .startWith(ticket.words()))
                .reduce(Helpline.NONE, Helpline::after);
    }

    /** Returns the helpline's name, for a page. A page has one text for every crisis. */
    public Mono<String> nameOf(TicketNumber number) {
        return of(number).map(helpline -> (helpline.isCrisis() ? Helpline.CRISIS : helpline).name());
    }

    /** Returns whether the reporter may lower or withdraw a ticket with these words. */
    Mono<Boolean> allowsLowering(Ticket ticket, String words) {
        return ticket.urgent()
                ? of(ticket.number()).map(helpline -> helpline.after(words) == Helpline.NONE)
                : Mono.just(true);
    }
}
