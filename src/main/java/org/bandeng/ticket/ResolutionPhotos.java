package org.bandeng.ticket;

import reactor.core.publisher.Mono;

/** Checks for photos of the completed work. Implemented by the module that stores photos. */
public interface ResolutionPhotos {

    /** Returns whether anybody working on the ticket has attached a photo since it was accepted. */
    Mono<Boolean> hasPhoto(Ticket ticket);
}
