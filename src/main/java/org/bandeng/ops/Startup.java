package org.bandeng.ops;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.bandeng.directory.importer.DirectoryMistakesException;
import org.bandeng.ops.embedded.ConfiguredStores;
import org.bandeng.ops.embedded.ConnectionPooler;
import org.bandeng.yaml.ProblemsException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts the application. If a store fails in the middle, the start begins again, until {@code bandeng.wait-for-stores} has
 * passed. Every step of a start can be repeated, so none needs a retry of its own.
 */
@RequiredArgsConstructor
@Slf4j
public final class Startup {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Class<?> application;

    /** Runs before the first attempt, to start work that needs no settings. */
    private final Runnable preparation;

    /** Thrown when a start has failed and the console already says why. */
    public static final class FailedException extends RuntimeException {

        private FailedException(RuntimeException cause) {
            super(cause);
        }

        /** Returns 78 for a wrong setting or file, 75 if a retry may help, and otherwise 1. */
        public int exitCode() {
            for (Throwable cause : StoreFailure.causesOf(this).toList()) {
                if (cause instanceof ExitCodeGenerator known) {
                    return known.getExitCode();
                }
                if (cause instanceof BindException
                        || cause instanceof ProblemsException
                        || cause instanceof DirectoryMistakesException) {
                    return CannotStartException.WRONG_CONFIGURATION;
                }
            }
            return 1;
        }
    }

    /**
     * Starts the whole application and returns when it is ready.
     *
     * @throws FailedException if it cannot start
     */
    public ConfigurableApplicationContext start(List<String> settings) {
        preparation.run();
        Stopwatch outage = new Stopwatch();
        while (true) {
            try {
                return run(new Attempt(application, outage), settings);
            } catch (AbandonedRunException e) {
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    /**
     * Loads only the settings and the stores.
     *
     * @throws FailedException if a setting is wrong or a store does not answer
     */
    public static ConfigurableApplicationContext openStores(List<String> settings) {
        SpringApplication stores = new SpringApplication(NoBeans.class);
        stores.setWebApplicationType(WebApplicationType.NONE);
        return run(stores, settings);
    }

    private static final class NoBeans {}

    private static ConfigurableApplicationContext run(SpringApplication application, List<String> settings) {
        LogEncoding.applyTo(application);
        try {
            return application.run(settings.toArray(String[]::new));
        } catch (AbandonedRunException e) {
            throw e;
        } catch (RuntimeException e) {
            OneLineFailureReporter.reportIfUnexpected(e);
            throw new FailedException(e);
        }
    }

    /** One start. Spring Boot reports every failure except an {@link AbandonedRunException}. */
    private static final class Attempt extends SpringApplication {

        private final Stopwatch outage;

        Attempt(Class<?> application, Stopwatch outage) {
            super(application);
            this.outage = outage;
        }

        @Override
        protected void refresh(ConfigurableApplicationContext context) {
            OutOfMemoryExit.install();
            Duration patience = ConfiguredStores.patience(context.getEnvironment());
            try {
                super.refresh(context);
            } catch (RuntimeException e) {
                // Spring has destroyed the beans, which has also stopped the embedded stores.
                StoreFailure failure = StoreFailure.in(e).orElseThrow(() -> e);
                ConnectionPooler.explain(e).ifPresent(refusal -> {
                    throw refusal;
                });
                if (outage.sinceFirstReading().compareTo(patience) >= 0) {
                    throw CannotStartException.temporary(
                            new BilingualText(
                                            "%s kept failing during the start for %d seconds: %s.",
                                            "启动过程中 %s 持续出错 %d 秒：%s。")
                                    .formatted(failure.store(), patience.toSeconds(), failure.reason()),
                            new BilingualText("Check its log and the network, and start again.", "请检查它的日志和网络，再重新启动。"),
                            null);
                }
                log.info("Waiting for {}, which failed during the start: {}", failure.store(), failure.reason());
                throw new AbandonedRunException(context);
            }
        }
    }

    private static final class Stopwatch {

        private @Nullable Long firstReadingNanos;

        Duration sinceFirstReading() {
            long now = System.nanoTime();
            if (firstReadingNanos == null) {
                firstReadingNanos = now;
            }
            return Duration.ofNanos(now - firstReadingNanos);
        }
    }
}
