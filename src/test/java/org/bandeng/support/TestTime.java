package org.bandeng.support;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.bandeng.data.RewindableClock;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * Gives the programs in this JVM one clock, by which every test run begins on the same Tuesday morning. A test that needs another
 * time adds a primary clock of its own.
 */
public final class TestTime implements BeanPostProcessor {

    private static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    /** The office is open for three hours from then. */
    public static final Clock CLOCK =
            runningFrom(ZonedDateTime.of(2026, 11, 24, 9, 0, 0, 0, ZONE).toInstant());

    /** Returns a clock in Beijing time that shows the instant now, and runs on. */
    public static Clock runningFrom(Instant start) {
        Clock real = Clock.system(ZONE);
        return Clock.offset(real, Duration.between(real.instant(), start));
    }

    public static Instant now() {
        return CLOCK.instant();
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return name.equals("clock") ? new RewindableClock(CLOCK) : bean;
    }

    /** For a benchmark, and for a program that shares its data with the packaged jar, whose clock cannot be set. */
    public static final class Real {

        @Bean
        @Primary
        Clock realClock() {
            return Clock.system(ZONE);
        }
    }
}
