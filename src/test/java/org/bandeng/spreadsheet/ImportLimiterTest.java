package org.bandeng.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Tests that one upload is read at a time. */
class ImportLimiterTest {

    private final ImportLimiter limiter = new ImportLimiter();

    @Test
    void anAbandonedUploadCountsUntilItEnds() {
        Sinks.One<String> first = Sinks.one();
        limiter.run(first.asMono()).subscribe().dispose();

        assertThatThrownBy(() -> limiter.run(Mono.just("second")).block()).hasMessage("busy");

        first.tryEmitError(new IllegalStateException());
        assertThat(limiter.run(Mono.just("third")).block()).isEqualTo("third");
    }
}
