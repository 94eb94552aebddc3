package org.bandeng.simulation;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;

/** The program's clock. Unlike other test clocks it goes back, because every month starts at the same time. */
final class SimulatedClock extends Clock {

    static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    /** The Monday before the Mid-Autumn Festival, which the week of National Day follows. */
    static final LocalDateTime START = LocalDateTime.parse("2026-09-21T09:00");

    private volatile LocalDateTime now = START;

    LocalDateTime now() {
        return now;
    }

    void set(LocalDateTime time) {
        now = time;
    }

    @Override
    public Instant instant() {
        return now.atZone(ZONE).toInstant();
    }

    @Override
    public ZoneId getZone() {
        return ZONE;
    }

    @Override
    public Clock withZone(ZoneId other) {
        return Clock.fixed(instant(), other);
    }
}
