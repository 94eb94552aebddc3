package org.bandeng.conversation;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Counts inbound messages and reports the application as unhealthy when they keep failing. This detects cases such as a full
 * database disk, where the stores respond but cannot write.
 */
@Component("messages")
class MessageMetrics implements HealthIndicator {

    /** A single failure may be caused by the message itself. */
    private static final long ENOUGH = 3;

    private static final Duration LOOKED_AT = Duration.ofMinutes(1);

    private final Timer duration;
    private final Counter failures;

    private final AtomicLong inARow = new AtomicLong();

    private volatile long lastFailure;

    MessageMetrics(MeterRegistry meters) {
        this.duration = Timer.builder("bandeng.messages.received")
                .description("Messages of residents, and how long each took")
                .publishPercentileHistogram()
                .minimumExpectedValue(Duration.ofMillis(1))
                .maximumExpectedValue(Duration.ofSeconds(20))
                .register(meters);
        this.failures = Counter.builder("bandeng.messages.failed")
                .description("Messages that could not be taken; the resident was asked to send them again")
                .register(meters);
    }

    void taken(Duration time) {
        duration.record(time);
        inARow.set(0);
    }

    void failed() {
        failures.increment();
        lastFailure = System.nanoTime();
        inARow.incrementAndGet();
    }

    /** Reports down after several consecutive failures, until a message succeeds or none has failed for a minute. */
    @Override
    public Health health() {
        long failed = inARow.get();
        boolean fresh = System.nanoTime() - lastFailure < LOOKED_AT.toNanos();
        return (failed >= ENOUGH && fresh ? Health.down() : Health.up())
                .withDetail("failedInARow", failed)
                .build();
    }
}
