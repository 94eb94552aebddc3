package org.bandeng.data;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import lombok.extern.slf4j.Slf4j;

/** How long a setting keeps data. A period under one day deletes nothing, because an operator who writes {@code 12m} means months and gets minutes. */
@Slf4j
public record RetentionPeriod(Duration length, boolean tooShort) {

    public static final RetentionPeriod FOREVER = new RetentionPeriod(Duration.ZERO, false);

    /** Reads a setting, and logs a warning if it is too short. */
    public static RetentionPeriod of(String setting, Duration length) {
        boolean tooShort = length.toDays() < 1;
        if (tooShort) {
            log.warn(
                    "{} is less than one day, so nothing is deleted. Write days, such as 365d; \"m\" means minutes",
                    setting);
        }
        return new RetentionPeriod(length, tooShort);
    }

    /** Returns the whole days; empty if nothing is deleted. */
    public Optional<Long> days() {
        return Optional.of(length.toDays()).filter(days -> days > 0);
    }

    /** Returns the time before which data is deleted; empty if nothing is. */
    public Optional<Instant> cutoff(Instant now) {
        return days().map(any -> now.minus(length));
    }
}
