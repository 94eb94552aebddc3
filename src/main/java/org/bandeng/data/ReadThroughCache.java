package org.bandeng.data;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Caches database values for a short time.
 *
 * <p>On a miss, a caller outside a unit of work loads the value itself, in its own transaction if it has one. Waiting for another caller's load
 * could deadlock when the waiting transactions hold all connections. After half the maximum age, the first caller reloads the
 * value while the others still get the old one.
 */
public final class ReadThroughCache<K, V> {

    /** A hung connection must not hold up later callers. */
    private static final Duration SHARED_LOAD_TIMEOUT = Duration.ofSeconds(15);

    private final Duration fresh;
    private final Function<K, Mono<V>> loader;
    private final Cache<K, CachedValue<V>> copies;
    private final Map<K, Mono<V>> sharedLoads = new ConcurrentHashMap<>();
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
        return Mono.deferContextual(context -> {
            CachedValue<V> copy = copies.getIfPresent(key);
            if (copy != null && copy.serves(fresh)) {
                return Mono.just(copy.value);
            }
            return UnitOfWork.collecting(context).isPresent()
                    ? sharedLoads.computeIfAbsent(key, this::sharedLoad)
                    : load(key);
        });
    }

    /** Units of work hold no connection while they collect. In a burst, each would otherwise load and index a copy of its own. */
    private Mono<V> sharedLoad(K key) {
        return Mono.defer(() -> load(key))
                .timeout(SHARED_LOAD_TIMEOUT)
                .doOnTerminate(() -> sharedLoads.remove(key))
                .contextWrite(caller -> Context.empty())
                .cache();
    }

    private Mono<V> load(K key) {
        long before = invalidations.get();
        return loader.apply(key).doOnNext(loaded -> putUnlessInvalidated(key, loaded, before));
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
        sharedLoads.remove(key);
    }
}
