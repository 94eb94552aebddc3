package org.bandeng.account.web;

import java.nio.ByteBuffer;
import org.bandeng.data.ValidationException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.codec.multipart.FilePart;
import reactor.core.publisher.Mono;

/** Reads files uploaded with a form. */
public final class Uploads {

    private Uploads() {}

    /** Returns null for the empty part that a browser sends when no file was chosen. */
    public static @Nullable FilePart chosen(@Nullable FilePart file) {
        return file == null || file.filename().isEmpty() ? null : file;
    }

    /**
     * Reads a file into an array, which is empty for an empty file. Fails with {@link DataBufferLimitException} above {@code
     * maxBytes}.
     */
    public static Mono<byte[]> read(FilePart file, int maxBytes) {
        // Joining the chunks would hold the file twice, so a first pass finds the size of the array.
        return file.content()
                .reduce(0, (size, chunk) -> size + release(chunk))
                .filter(size -> size <= maxBytes)
                .switchIfEmpty(
                        Mono.error(() -> new DataBufferLimitException("The file exceeds " + maxBytes + " bytes")))
                .flatMap(size -> file.content().reduce(ByteBuffer.allocate(size), Uploads::append))
                .map(ByteBuffer::array);
    }

    /** Reads a picture; empty for null. Fails with {@link ValidationException} above {@code maxBytes}. */
    public static Mono<byte[]> readPicture(@Nullable FilePart file, int maxBytes) {
        return Mono.justOrEmpty(file)
                .flatMap(part -> read(part, maxBytes))
                .onErrorResume(DataBufferLimitException.class, large -> ValidationException.error("no-picture"));
    }

    private static ByteBuffer append(ByteBuffer whole, DataBuffer chunk) {
        chunk.toByteBuffer(whole);
        return whole.position(whole.position() + release(chunk));
    }

    /** Returns the size that the chunk had. */
    private static int release(DataBuffer chunk) {
        int size = chunk.readableByteCount();
        DataBufferUtils.release(chunk);
        return size;
    }
}
