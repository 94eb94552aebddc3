package org.bandeng.ops.backup;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.bandeng.data.DueJob;
import org.bandeng.data.Settings;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Knows when the last backup succeeded: at the modification time of a file in the data directory. An operator who backs up by
 * other means can therefore {@code touch} that file. It is read in the background, so that no page waits for the disk.
 */
@Component
public class LastBackup {

    private static final String FILE = "last-backup";
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    private final File mark;
    private final Duration maxAge;
    private final Settings settings;
    private final Clock clock;
    private final long startedAt = System.nanoTime();
    private volatile @Nullable Instant madeAt;

    LastBackup(
            @Value("${bandeng.data-dir}") Path dataDirectory,
            @Value("${bandeng.backup.max-age}") Duration maxAge,
            Settings settings,
            Clock clock,
            MeterRegistry meters) {
        this.mark = dataDirectory.resolve(FILE).toFile();
        this.maxAge = maxAge;
        this.settings = settings;
        this.clock = clock;
        this.madeAt = read(mark);
        Gauge.builder(
                        "bandeng.backup.age",
                        () -> age().map(age -> (double) age.toSeconds()).orElse(Double.NaN))
                .description("Time since the last backup that succeeded; NaN if there was none")
                .baseUnit("seconds")
                .register(meters);
    }

    /** The file is replaced rather than changed, because another user may have made the backup before. */
    static void record(Path dataDirectory) throws IOException {
        Files.deleteIfExists(dataDirectory.resolve(FILE));
        Files.createFile(dataDirectory.resolve(FILE));
    }

    /** Returns the local time of the last backup for display, or an empty string if there was none. */
    public String time() {
        return Optional.ofNullable(madeAt)
                .map(time -> SHOWN.format(time.atZone(clock.getZone())))
                .orElse("");
    }

    /**
     * Returns whether the last backup is old. Without any, that is known only when a real installation has run for as long as a backup
     * may be old, because the first one may still come.
     */
    public Optional<Boolean> isOld() {
        boolean overdue =
                Duration.ofNanos(System.nanoTime() - startedAt).compareTo(maxAge) > 0 && !settings.isSandbox();
        return age().map(age -> age.compareTo(maxAge) > 0).or(() -> overdue ? Optional.of(true) : Optional.empty());
    }

    private Optional<Duration> age() {
        return Optional.ofNullable(madeAt).map(time -> Duration.between(time, clock.instant()));
    }

    @DueJob
    Mono<Void> refresh() {
        return Mono.<Void>fromRunnable(() -> madeAt = read(mark)).subscribeOn(Schedulers.boundedElastic());
    }

    private static @Nullable Instant read(File mark) {
        long millis = mark.lastModified();
        return millis == 0 ? null : Instant.ofEpochMilli(millis);
    }
}
