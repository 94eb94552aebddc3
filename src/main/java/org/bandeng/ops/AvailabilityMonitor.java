package org.bandeng.ops;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.ops.backup.LastBackup;
import org.bandeng.wechat.AccountRefusal;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.SendFailures;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Checks the stores, WeChat, the disk and the backups, for the gauges and for the group robot. A scrape reads the last results, so
 * it waits for none of them. The checks are not scheduled jobs, because a store that hangs can occupy all the threads of those.
 */
@Component
@Slf4j
class AvailabilityMonitor implements SmartLifecycle {

    private final Duration interval;
    private final List<Mono<?>> checks;
    private final AtomicReference<@Nullable Disposable> running = new AtomicReference<>();

    AvailabilityMonitor(
            @Qualifier("r2dbcHealthIndicator") ReactiveHealthIndicator postgreSql,
            @Qualifier("redisHealthIndicator") ReactiveHealthIndicator redis,
            @Qualifier("messages") HealthIndicator messages,
            ApiCircuitBreaker circuitBreaker,
            AccountRefusal refusal,
            SendFailures sendFailures,
            DiskMonitor disk,
            LastBackup lastBackup,
            FaultAnnouncer announcer,
            @Value("${bandeng.job-interval}") Duration interval,
            MeterRegistry meters) {
        this.interval = interval;
        this.checks = List.of(
                gauge("bandeng.postgresql.up", "1 if PostgreSQL answers", isUp(postgreSql), meters)
                        .delayUntil(up -> announcer.observe(Fault.POSTGRESQL, !up, ""))
                        // Without the database every message fails, which is no second fault.
                        .filter(up -> up)
                        .flatMap(up -> announcer.observe(Fault.MESSAGES, isDown(messages), "")),
                gauge("bandeng.redis.up", "1 if each Redis master takes a write", isUp(redis), meters)
                        .flatMap(up -> announcer.observe(Fault.REDIS, !up, "")),
                gauge(
                        "bandeng.wechat.blocked",
                        "1 if calls to WeChat are stopped after an error",
                        Mono.defer(circuitBreaker::isTripped),
                        meters),
                Mono.defer(() -> Mono.justOrEmpty(refusal.error()))
                        .flatMap(error -> announcer.observe(Fault.WECHAT, !error.isEmpty(), error)),
                Mono.defer(() -> Mono.justOrEmpty(sendFailures.outage()))
                        .flatMap(error -> announcer.observe(Fault.WECHAT_OUTAGE, !error.isEmpty(), error)),
                Mono.fromSupplier(disk::measureNow)
                        .subscribeOn(Schedulers.boundedElastic())
                        .flatMap(space -> announcer.observe(
                                Fault.DISK,
                                space.isLow(),
                                String.valueOf(space.free().toMegabytes()))),
                Mono.defer(() -> Mono.justOrEmpty(lastBackup.isOld()))
                        .flatMap(old -> announcer.observe(Fault.BACKUP, old, "")));
    }

    private static boolean isDown(HealthIndicator indicator) {
        Health health = indicator.health();
        return health != null && Status.DOWN.equals(health.getStatus());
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
                .flatMap(check -> check.doOnError(problem -> log.error("A check of availability failed", problem))
                        .onErrorComplete()
                        .then(Mono.delay(interval))
                        .repeat())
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
