package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@Isolated("Virtual time replaces the schedulers of the whole JVM")
class BodyLimiterTest {

    private static final int MEGABYTE = 1024 * 1024;

    private final HttpHandler reader = new BodyLimiter(new BodyBudget(10 * MEGABYTE))
            .apply((request, response) -> request.getBody().then());

    @Test
    void anUploadIsRefusedUntilTheOneBeforeHasEnded() {
        Disposable first = statusOf(upload(6, Flux.never())).subscribe();
        assertThat(statusOf(upload(6, Flux.never())).block()).isEqualTo(429);

        first.dispose();

        assertThat(statusOf(upload(6, megabytes(6))).block()).isEqualTo(200);
        assertThat(statusOf(upload(10, megabytes(10))).block()).isEqualTo(200);
    }

    @Test
    void anUndeclaredLengthIsChargedAsItArrives() {
        Disposable first = statusOf(upload(6, Flux.never())).subscribe();

        assertThat(statusOf(upload(0, megabytes(5))).block()).isEqualTo(429);
        assertThat(statusOf(upload(0, megabytes(4))).block()).isEqualTo(200);
        first.dispose();
    }

    @Test
    void anOrdinaryFormPassesWhileUploadsFillTheBudget() {
        Disposable upload = statusOf(upload(10, Flux.never())).subscribe();

        assertThat(statusOf(form("words=灯坏了")).block()).isEqualTo(200);
        upload.dispose();
    }

    @Test
    void aFormOfCountlessFieldsNeverFits() {
        assertThat(statusOf(form("a&".repeat(100_000))).block()).isEqualTo(413);
        assertThat(statusOf(form("ab".repeat(100_000))).block()).isEqualTo(200);
    }

    @Test
    void aSilentUploadLosesItsShare() {
        StepVerifier.withVirtualTime(() -> statusOf(upload(10, megabytes(1).concatWith(Flux.never()))))
                .thenAwait(Duration.ofMinutes(1))
                .expectNext(408)
                .verifyComplete();

        assertThat(statusOf(upload(10, megabytes(10))).block()).isEqualTo(200);
    }

    private Mono<Integer> statusOf(MockServerHttpRequest request) {
        return reader.handle(request, new MockServerHttpResponse())
                .thenReturn(200)
                .onErrorResume(
                        ResponseStatusException.class,
                        refusal -> Mono.just(refusal.getStatusCode().value()));
    }

    /** A register stays in memory whole. */
    private static MockServerHttpRequest upload(long declaredMegabytes, Flux<DataBuffer> body) {
        return MockServerHttpRequest.post(UploadLimits.REGISTER_PATH)
                .header("Content-Type", "multipart/form-data")
                .contentLength(declaredMegabytes * MEGABYTE)
                .body(body);
    }

    private static MockServerHttpRequest form(String fields) {
        return MockServerHttpRequest.post("/")
                .body(Mono.just(DefaultDataBufferFactory.sharedInstance.wrap(fields.getBytes(StandardCharsets.UTF_8))));
    }

    private static Flux<DataBuffer> megabytes(int count) {
        return Flux.range(0, count).map(each -> DefaultDataBufferFactory.sharedInstance.wrap(new byte[MEGABYTE]));
    }
}
