package org.bandeng.community;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.springframework.stereotype.Service;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Records that a resident has left the community. Their tickets stay, and a new address undoes it. */
@Service
@RequiredArgsConstructor
public class MoveAwayService {

    private final ResidentRepository residents;
    private final List<MoveAwayListener> listeners;
    private final TransactionalOperator transaction;

    public Mono<Void> moveAway(ResidentId resident) {
        return residents
                .markMovedAway(resident)
                .thenMany(Flux.fromIterable(listeners))
                .concatMap(listener -> listener.movedAway(resident))
                .then()
                .as(transaction::transactional);
    }
}
