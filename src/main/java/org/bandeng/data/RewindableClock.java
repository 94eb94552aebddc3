package org.bandeng.data;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import lombok.RequiredArgsConstructor;

/** The program's clock. Only the sample month sets it back, while nothing else runs (ADR 61). */
@RequiredArgsConstructor
public final class RewindableClock extends Clock {
    private final Clock real;
    private volatile Duration behind = Duration.ZERO;

    /** Lets the clock run on from a past time. It never runs ahead of the real one. */
    public void rewindTo(Instant time) {
        Duration distance = Duration.between(time, real.instant());
        behind = distance.isNegative() ? Duration.ZERO : distance;
    }

    public void reset() {
        behind = Duration.ZERO;
    }

    @Override
    public Instant instant() {
        return real.instant().minus(behind);
    }

    @Override
    public ZoneId getZone() {
        return real.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return Clock.offset(real.withZone(zone), behind.negated());
    }
}
