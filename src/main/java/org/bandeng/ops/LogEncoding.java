package org.bandeng.ops;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;

/** Writes the log in UTF-8 if the launcher has chosen that for the console. {@code logging.charset.console} still wins. */
final class LogEncoding {

    private LogEncoding() {}

    static void applyTo(SpringApplication application) {
        if (!"UTF-8".equals(System.getProperty("stdout.encoding"))) {
            return;
        }
        application.setDefaultProperties(Map.of("logging.charset.console", "UTF-8"));
        // Logback's default appender reports a settings file that cannot be read, because Spring Boot has not replaced
        // it yet.
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
                && root.getAppender("console") instanceof OutputStreamAppender<?> console
                && console.getEncoder() instanceof LayoutWrappingEncoder<?> encoder) {
            encoder.setCharset(StandardCharsets.UTF_8);
        }
    }
}
