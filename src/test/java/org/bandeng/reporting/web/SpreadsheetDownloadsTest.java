package org.bandeng.reporting.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** Tests when the parts of a file are made and sent. */
class SpreadsheetDownloadsTest {

    private static final List<String> HEADER = List.of("编号");

    @Test
    void aStalledReaderStopsTheReading() {
        AtomicInteger read = new AtomicInteger();
        Flux<List<List<Object>>> batches =
                Flux.range(0, 1_000).map(batch -> List.of(List.<Object>of(read.incrementAndGet())));

        StepVerifier.create(SpreadsheetDownloads.csv("tickets", HEADER, batches).getBody(), 1)
                .expectNextCount(1)
                .thenCancel()
                .verify();

        assertThat(read).hasValueLessThan(5);
    }

    @Test
    void aFailedQuerySendsNoPartOfAFile() {
        Flux<List<List<Object>>> failed = Flux.error(new IllegalStateException("no database"));

        StepVerifier.create(SpreadsheetDownloads.csv("tickets", HEADER, failed).getBody())
                .verifyErrorMessage("no database");
        StepVerifier.create(SpreadsheetDownloads.xlsx("tickets", HEADER, failed).getBody())
                .verifyErrorMessage("no database");
    }

    @Test
    void anEmptyListHasItsHeader() {
        assertThat(SpreadsheetDownloads.csv("tickets", HEADER, Flux.empty())
                        .getBody()
                        .blockLast()
                        .toString(StandardCharsets.UTF_8))
                .isEqualTo("\uFEFF编号\r\n");
    }
}
