package org.bandeng.media;

import reactor.core.publisher.Mono;

/**
 * Stores media content. Keys are short and consist of lower-case letters, digits and dots. Objects are written atomically and
 * never changed, so any object store can implement this.
 */
public interface MediaStore {

    /** Stores an object of at most {@link MediaSource#MAX_BYTES}. */
    Mono<Void> put(String key, byte[] bytes);

    /** Loads an object; empty if it does not exist. */
    Mono<byte[]> get(String key);

    /** Deletes an object if it exists. */
    Mono<Void> delete(String key);
}
