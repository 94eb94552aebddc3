package org.bandeng.conversation;

import java.time.Instant;
import java.util.List;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.command.Command;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The port that loads the tickets which a message may be about. */
public interface TicketSource {

    /** Returns the sender's latest own and followed tickets, and those assigned to them. */
    Mono<List<KnownTicket>> ticketsOf(MessageContext context);

    /** Returns the command for a picture of the work that the sender has just done; empty if they have done none. */
    Mono<Command> workPhoto(MessageContext context);

    /** Returns whether the sender has reported any ticket before this time. */
    Mono<Boolean> hasReportedBefore(MessageContext context, Instant time);

    /** Returns the numbers of the sender's tickets that are on hold until the sender answers. */
    Flux<String> awaitingAnswer(MessageContext context);
}
