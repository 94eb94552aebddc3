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
record UploadLimits(int maxBytes, int maxParts, int maxInMemory) {

    static final String REGISTER_PATH = "/inbox/households/";

    /** Enough for two pictures of WeChat's maximum size, and for texts of 20,000 Chinese characters. */
    private static final UploadLimits USUAL = new UploadLimits(21 * 1024 * 1024, 40, 64 * 1024);

    /** Residents' forms have few fields, so many of them fit into memory when neighbours all send a photo of the same fire. */
    private static final UploadLimits RESIDENT = new UploadLimits(USUAL.maxBytes, 8, USUAL.maxInMemory);

    /** A household register has ID numbers, so it never goes to a temporary file. */
    private static final UploadLimits REGISTER = new UploadLimits(10 * 1024 * 1024, 40, 10 * 1024 * 1024);

    /** The editor sends a whole dialog file as one text. */
    private static final UploadLimits EDITOR = new UploadLimits(4 * 1024 * 1024, 40, 2 * 1024 * 1024);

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
        if (path.startsWith("/r/t/") || path.equals("/r/report")) {
            return RESIDENT;
        }
        return path.startsWith("/inbox/dialogs/") ? EDITOR : USUAL;
    }

    /** Returns how much of an upload of this length may stay in memory. */
    long memoryFor(long length) {
        return Math.min(length, (long) maxParts * maxInMemory);
    }
}
