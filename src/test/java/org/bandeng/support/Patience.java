package org.bandeng.support;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.Extension;

/** How long a test waits for something that must happen. JUnit finds this extension in {@code META-INF/services}. */
public final class Patience implements Extension {

    /** Only a failing test waits so long, so the limit suits the slowest step on a busy machine: checking a changed script. */
    public static final Duration LIMIT = Duration.ofMinutes(2);

    static {
        Awaitility.setDefaultTimeout(LIMIT);
        // Most conditions hold at once or within milliseconds, so the pauses begin short.
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval((polls, previous) -> Duration.ofMillis(Math.min(20L * polls, 100)));
        // Otherwise an exception on any thread of the JVM would fail whichever test is waiting.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
