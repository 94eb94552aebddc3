package org.bandeng.account.web;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.core.ResolvableType;
import org.springframework.core.codec.DecodingException;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.multipart.DefaultPartHttpMessageReader;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.http.codec.multipart.Part;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebExchangeDecorator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * An exchange that reads its multipart body within limits, also if Content-Length is missing or too low. Spring's own exchange reads
 * the request that it was created with, so a filter cannot limit that.
 */
final class UploadExchange extends ServerWebExchangeDecorator {

    /** Each reader makes a temporary folder that it never deletes, so requests share them. */
    private static final Map<UploadLimits, DefaultPartHttpMessageReader> READERS = new ConcurrentHashMap<>();

    private final Mono<MultiValueMap<String, Part>> parts;
    private final List<Part> received = new CopyOnWriteArrayList<>();

    UploadExchange(ServerWebExchange exchange, UploadLimits limits) {
        super(exchange);
        this.parts = READERS.computeIfAbsent(limits, UploadExchange::newReader)
                .read(ResolvableType.forClass(Part.class), new LimitedRequest(exchange.getRequest(), limits), Map.of())
                .doOnNext(this::receive)
                .<MultiValueMap<String, Part>>collect(
                        LinkedMultiValueMap::new, (all, part) -> all.add(part.name(), part))
                .onErrorMap(DataBufferLimitException.class, large -> tooLarge())
                .onErrorMap(DecodingException.class, damaged -> new ResponseStatusException(HttpStatus.BAD_REQUEST))
                .cache();
    }

    private static DefaultPartHttpMessageReader newReader(UploadLimits limits) {
        DefaultPartHttpMessageReader reader = new DefaultPartHttpMessageReader();
        reader.setMaxInMemorySize(limits.maxInMemory());
        reader.setMaxDiskUsagePerPart(limits.maxBytes());
        return reader;
    }

    private void receive(Part part) {
        received.add(part);
        if (received.size() > UploadLimits.MAX_PARTS) {
            throw tooLarge();
        }
    }

    @Override
    public Mono<MultiValueMap<String, Part>> getMultipartData() {
        return parts;
    }

    /** Reads the body, and returns whether a file was chosen. */
    Mono<Boolean> hasFile() {
        return parts.map(all ->
                received.stream().anyMatch(part -> part instanceof FilePart file && Uploads.chosen(file) != null));
    }

    /** Spring would leave the finished files of an upload that was refused or broken off. */
    Mono<Void> deleteFiles() {
        return Flux.fromIterable(received)
                .concatMap(part -> part.delete().onErrorComplete())
                .then();
    }

    private static ResponseStatusException tooLarge() {
        return new ResponseStatusException(HttpStatus.CONTENT_TOO_LARGE);
    }

    private static final class LimitedRequest extends ServerHttpRequestDecorator {
        private final UploadLimits limits;
        private long bytes;

        LimitedRequest(ServerHttpRequest request, UploadLimits limits) {
            super(request);
            this.limits = limits;
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return super.getBody().doOnNext(this::count).doOnDiscard(DataBuffer.class, DataBufferUtils::release);
        }

        private void count(DataBuffer chunk) {
            bytes += chunk.readableByteCount();
            if (bytes > limits.maxBytes()) {
                throw tooLarge();
            }
        }
    }
}
