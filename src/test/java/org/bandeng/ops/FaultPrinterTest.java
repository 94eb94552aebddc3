package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FaultPrinterTest {

    private final FaultPrinter printer = new FaultPrinter();

    @Test
    void theSameFaultHasOneIdAndOneStackTrace() {
        String first = printer.printStackTraceToString(storeIsAway("first"));
        String second = printer.printStackTraceToString(storeIsAway("second"));

        assertThat(first)
                .startsWith("[fault ")
                .contains("away: first", "because of java.io.IOException: refused", "\tat ");
        assertThat(second.lines()).as("one line alone").hasSize(1);
        assertThat(second.substring(0, 16)).isEqualTo(first.substring(0, 16));
    }

    @Test
    void aFaultOfAnotherKindHasAnotherId() {
        assertThat(FaultPrinter.idOf(new IllegalArgumentException()))
                .hasSize(8)
                .isNotEqualTo(FaultPrinter.idOf(new IllegalStateException()));
    }

    @Test
    void lineBreaksInAMessageDoNotAddLogLines() {
        printer.printStackTraceToString(forged());

        assertThat(printer.printStackTraceToString(forged())).hasLineCount(1);
    }

    private static RuntimeException storeIsAway(String words) {
        return new IllegalStateException("away: " + words, new IOException("refused"));
    }

    private static RuntimeException forged() {
        return new UnsupportedOperationException("no\n2026-01-01 ERROR forged");
    }
}
