package org.bandeng.conversation;

import org.bandeng.conversation.inbound.InboundMessage;
import reactor.core.publisher.Mono;

/** The port that reads the sender of a message, and with the same statement the tickets that the turn will ask for. */
public interface ArrivalSource {

    /** Reads the sender and reserves the ids that the message needs. It stores nothing. */
    Mono<Arrival> lookUp(InboundMessage message);
}
