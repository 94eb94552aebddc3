package org.bandeng.support;

import org.springframework.boot.logging.LogFile;
import org.springframework.boot.logging.LoggingInitializationContext;
import org.springframework.boot.logging.logback.LogbackLoggingSystem;

/**
 * Configures logging once for all programs in this JVM. Spring would do it again at each start after a stop, and meanwhile drop the
 * lines of the other programs.
 */
public final class SharedLoggingSystem extends LogbackLoggingSystem {

    private static final Object LOCK = new Object();

    public SharedLoggingSystem(ClassLoader classLoader) {
        super(classLoader);
    }

    @Override
    public void beforeInitialize() {
        synchronized (LOCK) {
            super.beforeInitialize();
        }
    }

    @Override
    public void initialize(LoggingInitializationContext context, String configLocation, LogFile logFile) {
        synchronized (LOCK) {
            super.initialize(context, configLocation, logFile);
        }
    }

    @Override
    public void cleanUp() {
        // The other programs go on logging.
    }
}
