package org.bandeng.ops;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.ThrowableHandlingConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.util.Objects;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.boot.logging.StackTracePrinter;
import org.springframework.boot.logging.StandardStackTracePrinter;
import org.springframework.context.ApplicationListener;

/**
 * Logs an exception on one line with an id that is stable across restarts. It prints the stack trace only the first time, so that
 * identical traces do not fill the disk. A store that does not answer gets none, because the code is not at fault.
 */
public final class FaultPrinter implements StackTracePrinter, ApplicationListener<ApplicationStartingEvent> {

    private static final int MAX_FAULTS = 1_000;
    private static final StackTracePrinter WHOLE = StandardStackTracePrinter.rootLast();
    private static final Cache<String, Boolean> SEEN =
            Caffeine.newBuilder().maximumSize(MAX_FAULTS).build();

    /** Registers the {@code %fault} conversion word before logging starts. */
    @Override
    public void onApplicationEvent(ApplicationStartingEvent starting) {
        PatternLayout.DEFAULT_CONVERTER_SUPPLIER_MAP.put("fault", Converter::new);
    }

    /**
     * Hashes the exception types and Bandeng's classes in their stack traces into eight hexadecimal digits. Ignores the
     * messages.
     */
    static String idOf(Throwable fault) {
        int hash = 0;
        int depth = 0;
        for (Throwable each = fault; each != null && depth < 10; each = each.getCause()) {
            hash = 31 * hash + each.getClass().getName().hashCode();
            for (StackTraceElement frame : each.getStackTrace()) {
                // Line numbers and lambda numbers change with every release.
                if (frame.getClassName().startsWith("org.bandeng.")) {
                    hash = 31 * hash + frame.getClassName().hashCode();
                }
            }
            depth++;
        }
        return "%08x".formatted(hash);
    }

    @Override
    public void printStackTrace(Throwable fault, Appendable out) throws IOException {
        String id = idOf(fault);
        out.append("[fault ").append(id).append("] ").append(oneLine(fault));
        Throwable root = rootOf(fault);
        if (root != fault) {
            out.append(", because of ").append(oneLine(root));
        }
        if (StoreFailure.in(fault).isEmpty() && SEEN.asMap().putIfAbsent(id, true) == null) {
            out.append(System.lineSeparator())
                    .append(WHOLE.printStackTraceToString(fault).stripTrailing());
        }
    }

    private static Throwable rootOf(Throwable fault) {
        Throwable root = fault;
        for (int depth = 0; root.getCause() != null && depth < 10; depth++) {
            root = root.getCause();
        }
        return root;
    }

    private static String oneLine(Throwable fault) {
        return Objects.toString(fault).replaceAll("\\s*\\R\\s*", " ");
    }

    private static final class Converter extends ThrowableHandlingConverter {

        private final FaultPrinter printer = new FaultPrinter();

        @Override
        public String convert(ILoggingEvent event) {
            return event.getThrowableProxy() instanceof ThrowableProxy proxy
                    ? " " + printer.printStackTraceToString(proxy.getThrowable())
                    : "";
        }
    }
}
