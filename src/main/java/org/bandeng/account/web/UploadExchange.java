package org.bandeng.account.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.codec.DecodingException;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.multipart.DefaultPartHttpMessageReader;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.http.codec.multipart.FormFieldPart;
import org.springframework.http.codec.multipart.Part;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebExchangeDecorator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/**
 * An exchange that reads its multipart body within limits, also if Content-Length is missing or too low. Spring's own exchange reads
 * the request that it was created with, so a filter cannot limit that.
 */
final class UploadExchange extends ServerWebExchangeDecorator {

    private final UploadLimits limits;
    private final @Nullable Path folder;
    private final Mono<MultiValueMap<String, Part>> parts;
    private final List<Part> received = new CopyOnWriteArrayList<>();

    private UploadExchange(ServerWebExchange exchange, UploadLimits limits, Path temporary) throws IOException {
        super(exchange);
        this.limits = limits;
        // Words without a photo need no folder, so a full disk cannot stop them.
        long length = exchange.getRequest().getHeaders().getContentLength();
        boolean fitsMemory = length >= 0 && length <= limits.maxInMemory();
        this.folder = fitsMemory ? null : Files.createTempDirectory(temporary, "bandeng-upload-");
        DefaultPartHttpMessageReader reader = new DefaultPartHttpMessageReader();
        reader.setMaxInMemorySize(limits.maxInMemory());
        reader.setMaxDiskUsagePerPart(limits.maxBytes());
        if (folder != null) {
            reader.setFileStorageDirectory(folder);
        }
        LimitedRequest request = new LimitedRequest(exchange.getRequest(), limits);
        this.parts = reader.read(ResolvableType.forClass(Part.class), request, Map.of())
                .takeUntilOther(request.failure.asMono())
                .doOnNext(this::receive)
                .<MultiValueMap<String, Part>>collect(
                        LinkedMultiValueMap::new, (all, part) -> all.add(part.name(), part))
                .onErrorMap(DataBufferLimitException.class, large -> tooLarge())
                .onErrorMap(DecodingException.class, damaged -> new ResponseStatusException(HttpStatus.BAD_REQUEST))
                .cache();
    }

    /** A large upload gets a folder of its own inside {@code temporary}, which {@link #deleteFiles} removes. */
    static Mono<UploadExchange> open(ServerWebExchange exchange, UploadLimits limits, Path temporary) {
        return Mono.fromCallable(() -> new UploadExchange(exchange, limits, temporary))
                .subscribeOn(Schedulers.boundedElastic());
    }

    private void receive(Part part) {
        received.add(part);
        if (received.size() > limits.maxParts()) {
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

    /** Returns the texts that have been read so far. */
    Stream<FormFieldPart> fields() {
        return received.stream().filter(FormFieldPart.class::isInstance).map(FormFieldPart.class::cast);
    }

    /** Spring would leave the files of an upload that was refused or broken off. The retry catches a file that it was just creating. */
    Mono<Void> deleteFiles() {
        return Mono.fromCallable(() -> FileSystemUtils.deleteRecursively(folder))
                .subscribeOn(Schedulers.boundedElastic())
                .retry(1)
                .then();
    }

    private static ResponseStatusException tooLarge() {
        return new ResponseStatusException(HttpStatus.CONTENT_TOO_LARGE);
    }

    private static final class LimitedRequest extends ServerHttpRequestDecorator {
        private final UploadLimits limits;

        /** An error of the body bypasses the reader, which would signal it twice and so log a refusal as a fault. */
        private final Sinks.Empty<Void> failure = Sinks.empty();

        private long bytes;

        LimitedRequest(ServerHttpRequest request, UploadLimits limits) {
            super(request);
            this.limits = limits;
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return super.getBody()
                    .doOnNext(this::count)
                    .doOnDiscard(DataBuffer.class, DataBufferUtils::release)
                    .doOnError(failure::tryEmitError)
                    .onErrorResume(error -> Flux.never());
        }

        private void count(DataBuffer chunk) {
            bytes += chunk.readableByteCount();
            if (bytes > limits.maxBytes()) {
                throw tooLarge();
            }
        }
    }
}
