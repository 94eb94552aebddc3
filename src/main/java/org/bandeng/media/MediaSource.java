package org.bandeng.media;

import reactor.core.publisher.Mono;

/** Downloads residents' media. The platform adapter implements it. */
public interface MediaSource {

    /** WeChat's size limit for pictures ("上传临时素材", WeChat docs: images up to 10 MB). */
    int MAX_BYTES = 10 * 1024 * 1024;

    /**
     * Downloads a media file.
     *
     * @return at most {@link #MAX_BYTES} bytes; fails with {@link GoneException} if the file is permanently unavailable, or
     *     with another error if a retry may succeed
     */
    Mono<byte[]> fetch(String mediaId);

    /** Thrown when a media file is permanently unavailable. */
    final class GoneException extends RuntimeException {
        public GoneException(String message) {
            super(message);
        }
    }
}
