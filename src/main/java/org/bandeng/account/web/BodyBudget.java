package org.bandeng.account.web;

import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** The memory that the bodies of all requests may take together. */
final class BodyBudget {

    /** An ordinary form takes far less. */
    private static final long SMALL_BYTES = 256 * 1024;

    /** Large bodies leave this much free, so that people can log in and write while others upload. */
    private static final long RESERVE_BYTES = 2 * 1024 * 1024;

    private final long capacity;
    private long used;

    /** @param capacity in bytes, without the reserve for small bodies */
    BodyBudget(long capacity) {
        this.capacity = capacity;
    }

    /** What one request has taken. */
    final class Share {
        private long bytes;
        private boolean released;

        /**
         * Raises the share to this many bytes, unless it is larger already.
         *
         * @throws ResponseStatusException 413 if that can never fit, and 429 if it does not fit now
         */
        void growTo(long wanted) {
            synchronized (BodyBudget.this) {
                if (released || wanted <= bytes) {
                    return;
                }
                if (used - bytes + wanted > capacity + (wanted <= SMALL_BYTES ? RESERVE_BYTES : 0)) {
                    // Bodies that grow side by side would otherwise all be refused before the first has made room.
                    release();
                    throw new ResponseStatusException(
                            wanted > capacity ? HttpStatus.CONTENT_TOO_LARGE : HttpStatus.TOO_MANY_REQUESTS);
                }
                used += wanted - bytes;
                bytes = wanted;
            }
        }

        void release() {
            synchronized (BodyBudget.this) {
                used -= bytes;
                bytes = 0;
                released = true;
            }
        }
    }

    Share newShare() {
        return new Share();
    }
}
