package org.bandeng.ops;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Publishes whether PostgreSQL, Redis and WeChat can be used. A scrape reads the last results, so it waits for none of them. The
 * checks are not scheduled jobs, because a store that hangs can occupy all the threads of those.
 */
@Component
class AvailabilityMetrics implements SmartLifecycle {

    private final Duration interval;
    private final List<Mono<Boolean>> checks;
    private final AtomicReference<@Nullable Disposable> running = new AtomicReference<>();

    AvailabilityMetrics(
            @Qualifier("r2dbcHealthIndicator") ReactiveHealthIndicator postgreSql,
            @Qualifier("redisHealthIndicator") ReactiveHealthIndicator redis,
            ApiCircuitBreaker circuitBreaker,
            @Value("${bandeng.job-interval}") Duration interval,
            MeterRegistry meters) {
        this.interval = interval;
        this.checks = List.of(
                gauge("bandeng.postgresql.up", "1 if PostgreSQL answers", isUp(postgreSql), meters),
                gauge("bandeng.redis.up", "1 if each Redis master takes a write", isUp(redis), meters),
                gauge(
                        "bandeng.wechat.blocked",
                        "1 if calls to WeChat are stopped after an error",
                        Mono.defer(circuitBreaker::isTripped),
                        meters));
    }

    private static Mono<Boolean> isUp(ReactiveHealthIndicator store) {
        return Mono.defer(store::health).map(health -> Status.UP.equals(health.getStatus()));
    }

    /** Registers a gauge, and returns the check that sets it. */
    private static Mono<Boolean> gauge(String name, String description, Mono<Boolean> check, MeterRegistry meters) {
        AtomicReference<Double> value = new AtomicReference<>(Double.NaN);
        Gauge.builder(name, value::get).description(description).register(meters);
        return check.subscribeOn(Schedulers.boundedElastic())
                .onErrorReturn(false)
                .doOnNext(result -> value.set(result ? 1.0 : 0.0));
    }

    @Override
    public void start() {
        running.set(Flux.fromIterable(checks)
                .flatMap(check -> check.then(Mono.delay(interval)).repeat())
                .subscribe());
    }

    @Override
    public void stop() {
        Disposable current = running.getAndSet(null);
        if (current != null) {
            current.dispose();
        }
    }

    @Override
    public boolean isRunning() {
        return running.get() != null;
    }
}
