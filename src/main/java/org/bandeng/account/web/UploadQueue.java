package org.bandeng.account.web;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Lets one upload at a time be worked on, because the heap has room for one picture or document. The others wait on disk. */
final class UploadQueue {

    /** A picture takes about a second, and nobody should wait long without an answer. */
    private static final int MAX_LENGTH = 12;

    private final Queue<Sinks.Empty<Void>> turns = new ArrayDeque<>();

    /** Does the work after that of all earlier callers, or fails at once with status 429. Waiting takes no thread. */
    Mono<Void> inTurn(Mono<Void> work) {
        return Mono.using(this::join, turn -> turn.asMono().then(work), turn -> leave(turn)
                .ifPresent(Sinks.Empty::tryEmitEmpty));
    }

    private synchronized Sinks.Empty<Void> join() {
        if (turns.size() >= MAX_LENGTH) {
            throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS);
        }
        Sinks.Empty<Void> turn = Sinks.empty();
        if (turns.isEmpty()) {
            turn.tryEmitEmpty();
        }
        turns.add(turn);
        return turn;
    }

    /** Returns the first of the remaining turns. It is running already if the one that leaves has given up waiting. */
    private synchronized Optional<Sinks.Empty<Void>> leave(Sinks.Empty<Void> turn) {
        turns.remove(turn);
        return Optional.ofNullable(turns.peek());
    }
}
