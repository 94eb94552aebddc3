package org.bandeng.account.web;

import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.StringUtils;

/**
 * The limits of a multipart request.
 *
 * @param maxInMemory the bytes of one part above which a file goes to a temporary file, and a text is refused
 */
record UploadLimits(int maxBytes, int maxInMemory) {

    static final String REGISTER_PATH = "/inbox/households/";
    static final int MAX_PARTS = 40;

    /** Enough for two pictures of WeChat's maximum size, and for texts of 20,000 Chinese characters. */
    private static final UploadLimits USUAL = new UploadLimits(21 * 1024 * 1024, 64 * 1024);

    /** A household register has ID numbers, so it never goes to a temporary file. */
    private static final UploadLimits REGISTER = new UploadLimits(10 * 1024 * 1024, 10 * 1024 * 1024);

    /** The editor sends a whole dialog file as one text. */
    private static final UploadLimits EDITOR = new UploadLimits(4 * 1024 * 1024, 2 * 1024 * 1024);

    /** Returns empty unless the request is an upload. Spring reads the parts of every multipart type, not only those of forms. */
    static Optional<UploadLimits> of(ServerHttpRequest request) {
        return StringUtils.startsWithIgnoreCase(request.getHeaders().getFirst(HttpHeaders.CONTENT_TYPE), "multipart")
                ? Optional.of(ofPath(request.getPath().value()))
                : Optional.empty();
    }

    private static UploadLimits ofPath(String path) {
        if (path.startsWith(REGISTER_PATH)) {
            return REGISTER;
        }
        return path.startsWith("/inbox/dialogs/") ? EDITOR : USUAL;
    }

    /** Returns how much of an upload of this length may stay in memory. */
    long memoryFor(long length) {
        return Math.min(length, (long) MAX_PARTS * maxInMemory);
    }
}
