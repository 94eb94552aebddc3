package org.bandeng.web;

import java.time.Duration;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;

/** The stream that {@code live.js} listens to: an event {@code changed} at each change. */
public final class ChangedEvents {

    /** Keeps proxies from hanging up; the first one opens the stream at once. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(15);

    private ChangedEvents() {}

    /** One event a change, until the changes end. A change that is an id becomes the data of its event. */
    public static Flux<ServerSentEvent<String>> of(Flux<?> changes) {
        Flux<ServerSentEvent<String>> heartbeat = Flux.interval(Duration.ZERO, HEARTBEAT)
                .map(tick -> ServerSentEvent.<String>builder().comment("").build())
                .takeUntilOther(changes.ignoreElements());
        return changes.<ServerSentEvent<String>>map(
                        change -> ServerSentEvent.builder(change instanceof Long id ? id.toString() : "")
                                .event("changed")
                                .build())
                .mergeWith(heartbeat)

                // A page that cannot keep up loses its stream, connects again and reloads.
                .onBackpressureBuffer(1_000)
                .onErrorComplete(Exceptions::isOverflow);
    }
}
