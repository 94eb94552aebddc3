package org.bandeng.account.web;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Lets one upload at a time be worked on, because the heap has room for one picture or document. The others wait on disk. */
final class UploadQueue {

    /** A picture takes about a second, and nobody should wait long without an answer. */
    private static final int MAX_WAITING = 11;

    private final Queue<Sinks.Empty<Void>> alarms = new ArrayDeque<>();
    private final Queue<Sinks.Empty<Void>> others = new ArrayDeque<>();
    private Sinks.@Nullable Empty<Void> running;

    /** Does the work in its turn, or fails at once with status 429. Alarms have a line of their own, which goes first. Waiting takes no thread. */
    Mono<Void> inTurn(Mono<Void> work, boolean alarm) {
        return Mono.using(
                () -> join(alarm ? alarms : others),
                turn -> turn.asMono().then(work),
                turn -> leave(turn).ifPresent(Sinks.Empty::tryEmitEmpty));
    }

    private synchronized Sinks.Empty<Void> join(Queue<Sinks.Empty<Void>> line) {
        if (line.size() >= MAX_WAITING) {
            throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS);
        }
        Sinks.Empty<Void> turn = Sinks.empty();
        if (running == null) {
            running = turn;
            turn.tryEmitEmpty();
        } else {
            line.add(turn);
        }
        return turn;
    }

    /** Returns the turn that begins now, if any. */
    private synchronized Optional<Sinks.Empty<Void>> leave(Sinks.Empty<Void> turn) {
        if (alarms.remove(turn) || others.remove(turn)) {
            return Optional.empty();
        }
        running = (alarms.isEmpty() ? others : alarms).poll();
        return Optional.ofNullable(running);
    }
}
