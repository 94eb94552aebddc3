package org.bandeng.community;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.data.redis.connection.ReactiveSubscription;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/** Notifies subscribers on all instances, through Redis, that a resident's data has changed. */
@Component
@RequiredArgsConstructor
@Slf4j
public class ChangeFeed implements SmartLifecycle {

    /** The Redis channel. Code that calls Redis anyway may publish {@link #messageFor} on it directly. */
    public static final String CHANNEL = "bandeng:live";

    private static final Duration BUSY = Duration.ofSeconds(1);

    private final ReactiveStringRedisTemplate redis;
    private final Sinks.Many<ResidentId> changes = Sinks.many().multicast().directBestEffort();
    private final AtomicReference<@Nullable Disposable> listening = new AtomicReference<>();
    private volatile long lastChange = System.nanoTime();

    /** Returns the message that announces a change for a resident. */
    public static String messageFor(ResidentId resident) {
        return String.valueOf(resident.value());
    }

    /** Emits all changes until shutdown. Changes during a Redis outage are lost, so list pages also reload periodically. */
    public Flux<ResidentId> changes() {
        return changes.asFlux();
    }

    /** Returns whether the last change is more recent than the given duration. */
    public boolean changedWithin(Duration time) {
        return System.nanoTime() - lastChange < time.toNanos();
    }

    /** Publishes a change. Never fails, because a missed page refresh must not undo the change. */
    public Mono<Void> publish(ResidentId resident) {
        return redis.convertAndSend(CHANNEL, messageFor(resident))
                .doOnError(e -> log.warn("Staff pages were not told of a change", e))
                .onErrorComplete()
                .then();
    }

    @Override
    public void start() {
        listening.set(redis.listenToChannel(CHANNEL)
                .map(ReactiveSubscription.Message::getMessage)
                .doOnNext(id -> lastChange = System.nanoTime())
                .map(id -> new ResidentId(Long.parseLong(id)))
                .retryWhen(Retry.backoff(Long.MAX_VALUE, Duration.ofMillis(200)).maxBackoff(Duration.ofSeconds(5)))
                .subscribe(resident -> changes.emitNext(resident, Sinks.EmitFailureHandler.busyLooping(BUSY))));
    }

    /** Completes the feed before the web server's graceful shutdown, which subscribed pages would otherwise delay. */
    @Override
    public void stop() {
        changes.tryEmitComplete();
        Disposable current = listening.getAndSet(null);
        if (current != null) {
            current.dispose();
        }
    }

    @Override
    public boolean isRunning() {
        return listening.get() != null;
    }
}
