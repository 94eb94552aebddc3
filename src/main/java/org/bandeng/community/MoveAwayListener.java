package org.bandeng.community;

import reactor.core.publisher.Mono;

/** Lets a feature end what it holds for a resident who has moved away. It runs in the transaction of the change. */
public interface MoveAwayListener {

    Mono<Void> movedAway(ResidentId resident);
}
