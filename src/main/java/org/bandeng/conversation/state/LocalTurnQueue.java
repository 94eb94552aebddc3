package org.bandeng.conversation.state;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bandeng.community.OpenId;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Keeps each sender's messages in order on one instance while Redis is down, so that a text does not overtake a transcription. */
final class LocalTurnQueue {

    /** A turn that hangs must not silence its sender for ever. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private final Map<OpenId, Sinks.Empty<Void>> latest = new ConcurrentHashMap<>();

    /** Subscribes to a turn after the sender's earlier ones have ended. */
    <T> Mono<T> inOrder(OpenId sender, Mono<T> turn) {
        return Mono.defer(() -> {
            Sinks.Empty<Void> ended = Sinks.empty();
            Sinks.Empty<Void> earlier = latest.put(sender, ended);
            Mono<Void> wait = earlier == null ? Mono.empty() : earlier.asMono().timeout(LONGEST_WAIT, Mono.empty());
            return wait.then(turn).doFinally(signal -> {
                latest.remove(sender, ended);
                ended.tryEmitEmpty();
            });
        });
    }
}
