package org.bandeng.account.web;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Charges each body that is read to the {@link BodyBudget}, until its request is answered. A web filter would come too late, because an
 * exchange parses the request that it was created with.
 *
 * <p>The order makes it the innermost decorator. WeChat's webhook answers before it, so no upload can keep an alarm out.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
class BodyLimiter implements HttpHandlerDecoratorFactory {

    /** Of the shipped heap, that is about 15 MB. The program itself takes two thirds, and a picture or an import the rest. */
    private static final int SHARES_OF_HEAP = 16;

    /** A phone that has lost its signal must not keep its share. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    /** A text is copied while it is decoded and cleaned. */
    private static final int COPIES_OF_TEXT = 4;

    /** Each of these signs begins a field of a form or a value of JSON, which takes far more memory than its text. */
    private static final String SEPARATORS = "&,[{";

    private static final int BYTES_PER_VALUE = 200;

    private final BodyBudget budget;

    BodyLimiter() {
        this(new BodyBudget(Runtime.getRuntime().maxMemory() / SHARES_OF_HEAP));
    }

    BodyLimiter(BodyBudget budget) {
        this.budget = budget;
    }

    @Override
    public HttpHandler apply(HttpHandler next) {
        return (request, response) -> Mono.using(
                budget::newShare,
                share -> next.handle(new ChargedRequest(request, share), response),
                BodyBudget.Share::release);
    }

    private static final class ChargedRequest extends ServerHttpRequestDecorator {
        private final BodyBudget.Share share;
        private final @Nullable UploadLimits upload;
        private long bytes;
        private long values;

        ChargedRequest(ServerHttpRequest request, BodyBudget.Share share) {
            super(request);
            this.share = share;
            this.upload = UploadLimits.of(request).orElse(null);
        }

        /** A declared length is charged before the first byte, so that nobody uploads for a minute only to be refused. */
        @Override
        public Flux<DataBuffer> getBody() {
            return Mono.fromRunnable(() -> charge(getHeaders().getContentLength()))
                    .thenMany(super.getBody())
                    .timeout(MAX_SILENCE, Mono.error(() -> new ResponseStatusException(HttpStatus.REQUEST_TIMEOUT)))
                    .doOnNext(this::count)
                    .doOnDiscard(DataBuffer.class, DataBufferUtils::release);
        }

        private void count(DataBuffer chunk) {
            bytes += chunk.readableByteCount();
            for (int at = chunk.readPosition(); upload == null && at < chunk.writePosition(); at++) {
                values += SEPARATORS.indexOf(chunk.getByte(at)) < 0 ? 0 : 1;
            }
            charge(bytes);
        }

        private void charge(long length) {
            long bounded = Math.min(length, Integer.MAX_VALUE);
            share.growTo(
                    upload != null ? upload.memoryFor(bounded) : bounded * COPIES_OF_TEXT + values * BYTES_PER_VALUE);
        }
    }
}
