package org.bandeng.ui;

import java.util.Arrays;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps the two bytes after a multipart boundary, CR LF or two hyphens, in one chunk. If the network splits them, the parser of Spring
 * 7.1.1 throws and the upload is lost. A web filter would come too late, because an exchange parses the request that it was created with.
 */
@Component
class MultipartChunkAligner implements HttpHandlerDecoratorFactory {

    @Override
    public HttpHandler apply(HttpHandler next) {
        return (request, response) -> next.handle(isMultipart(request) ? aligned(request) : request, response);
    }

    private static boolean isMultipart(ServerHttpRequest request) {
        return StringUtils.startsWithIgnoreCase(request.getHeaders().getFirst(HttpHeaders.CONTENT_TYPE), "multipart");
    }

    private static ServerHttpRequest aligned(ServerHttpRequest request) {
        return new ServerHttpRequestDecorator(request) {
            @Override
            public Flux<DataBuffer> getBody() {
                return Flux.defer(() -> new Chunks().align(request.getBody()));
            }
        };
    }

    /** Moves at most two bytes from the end of each chunk to the start of the next. */
    private static final class Chunks {
        private byte[] held = {};

        Flux<DataBuffer> align(Flux<DataBuffer> body) {
            return body.map(this::next)
                    .concatWith(Mono.fromSupplier(() -> held))
                    .filter(bytes -> bytes.length > 0)
                    .map(DefaultDataBufferFactory.sharedInstance::wrap);
        }

        private byte[] next(DataBuffer chunk) {
            byte[] bytes = Arrays.copyOf(held, held.length + chunk.readableByteCount());
            chunk.read(bytes, held.length, chunk.readableByteCount());
            DataBufferUtils.release(chunk);
            int end = bytes.length - bytesToHold(bytes);
            held = Arrays.copyOfRange(bytes, end, bytes.length);
            return Arrays.copyOf(bytes, end);
        }

        private static int bytesToHold(byte[] bytes) {
            int last = bytes.length - 1;
            if (last > 0 && bytes[last] == '-' && bytes[last - 1] == '-') {
                return 2;
            }
            return last >= 0 && (bytes[last] == '\r' || bytes[last] == '-') ? 1 : 0;
        }
    }
}
