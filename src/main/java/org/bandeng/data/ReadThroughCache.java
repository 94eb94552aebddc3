package org.bandeng.data;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Caches database values for a short time.
 *
 * <p>On a miss, each caller loads the value itself, in its own transaction if it has one. Waiting for another caller's load
 * could deadlock when the waiting transactions hold all connections. After half the maximum age, the first caller reloads the
 * value while the others still get the old one.
 */
public final class ReadThroughCache<K, V> {

    private final Duration fresh;
    private final Function<K, Mono<V>> loader;
    private final Cache<K, CachedValue<V>> copies;
    private final AtomicLong invalidations = new AtomicLong();

    /**
     * Creates a cache.
     *
     * @param maxAge how long a change on another instance may go unnoticed
     */
    public ReadThroughCache(Duration maxAge, Function<K, Mono<V>> loader) {
        this.fresh = maxAge.dividedBy(2);
        this.loader = loader;
        this.copies = Caffeine.newBuilder().expireAfterWrite(maxAge).build();
    }

    /**
     * A cached value.
     *
     * @param reloading whether a caller is reloading it; the others use it until then
     */
    private record CachedValue<V>(V value, long loadedAt, AtomicBoolean reloading) {
        static <V> CachedValue<V> of(V value) {
            return new CachedValue<>(value, System.nanoTime(), new AtomicBoolean());
        }

        boolean serves(Duration fresh) {
            return System.nanoTime() - loadedAt < fresh.toNanos() || !reloading.compareAndSet(false, true);
        }
    }

    /** Returns the cached or newly loaded value; empty if there is none. */
    public Mono<V> get(K key) {
        return Mono.defer(() -> {
            CachedValue<V> copy = copies.getIfPresent(key);
            if (copy != null && copy.serves(fresh)) {
                return Mono.just(copy.value);
            }
            long before = invalidations.get();
            return UnitOfWork.withoutFlush(loader.apply(key)).doOnNext(loaded -> putUnlessInvalidated(key, loaded, before));
        });
    }

    /** Caches a value unless an invalidation happened while it was loading. */
    private synchronized void putUnlessInvalidated(K key, V loaded, long before) {
        if (invalidations.get() == before) {
            copies.put(key, CachedValue.of(loaded));
        }
    }

    /** Removes a cached value. Call it after the change is committed. */
    public synchronized void invalidate(K key) {
        invalidations.incrementAndGet();
        copies.invalidate(key);
    }
}
