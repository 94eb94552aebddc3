package org.bandeng.data;

import java.time.Duration;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Keeps in Redis what was uploaded, until its preview is confirmed. Only the latest few stay, because each may take 14 MB. */
@Component
@RequiredArgsConstructor
@Slf4j
public class PreviewStore {

    static final int MAX_PREVIEWS = 8;

    private static final String LATEST = "bandeng:previews";

    private final ReactiveStringRedisTemplate redis;

    public Mono<Void> keep(String key, String text, Duration ttl) {
        return redis.opsForList()
                .leftPush(LATEST, key)
                .filter(count -> count > MAX_PREVIEWS)
                .flatMap(count -> redis.opsForList().rightPop(LATEST))
                .flatMap(redis::delete)
                .then(redis.opsForValue().set(key, text, ttl))
                .then();
    }

    /** Returns the text; empty if it has expired or has made room for later ones. */
    public Mono<String> find(String key) {
        return redis.opsForValue().get(key);
    }

    /** Never fails: the import is stored by now, and the text expires by itself. */
    public Mono<Void> forget(String key) {
        return redis.delete(key)
                .then(redis.opsForList().remove(LATEST, 1, key))
                .doOnError(problem -> log.warn("An import's preview stays until it expires", problem))
                .onErrorComplete()
                .then();
    }
}
