package org.bandeng.ticket.search;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The values of some figures for one group of rows. A figure without rows may be missing. Pure. */
public record Totals(Map<Figure, Double> values) {

    public static final Totals NONE = new Totals(Map.of());

    private static final double MICROS_PER_SECOND = 1e6;

    /** Returns the number of rows of these figures together. */
    public long count(Figure... figures) {
        return Stream.of(figures)
                .mapToLong(figure -> Math.round(values.getOrDefault(figure, 0.0)))
                .sum();
    }

    /** Returns a median; null if it has no rows. */
    public @Nullable Duration time(Figure median) {
        Double seconds = values.get(median);
        return seconds == null ? null : Duration.of(Math.round(seconds * MICROS_PER_SECOND), ChronoUnit.MICROS);
    }
}
