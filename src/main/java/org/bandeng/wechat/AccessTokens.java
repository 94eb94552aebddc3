package org.bandeng.wechat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.script.DefaultRedisScript;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Fetches the access token, shares it between instances through Redis and renews it before it expires.
 *
 * <p>Only one caller at a time asks WeChat. Callers within an instance share one request. Instances take a short lock and then
 * check the cache again. A rejected token is removed only if it is still the cached one.
 *
 * <p>While Redis is down, each instance keeps its own copy. WeChat gives all of them the same token unless a refresh is forced.
 */
@Component
@RequiredArgsConstructor
class AccessTokens {

    static final String PATH = "/cgi-bin/stable_token";

    /** WeChat renews a token in its last five minutes ("获取稳定版接口调用凭据"); we ask a little earlier. */
    private static final Duration RENEW_BEFORE_END = Duration.ofMinutes(8);

    private static final Duration SAFETY = Duration.ofSeconds(30);
    private static final Duration LOCK = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private static final RedisScript<Long> UNLOCK =
            script("if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0");
    private static final RedisScript<Long> DROP = script(
            "local t = redis.call('GET', KEYS[1]) if t and string.find(t, ARGV[1], 1, true) then return redis.call('DEL', KEYS[1]) end return 0");

    private final WeChatAccount account;
    private final WeChatHttp http;
    private final ReactiveStringRedisTemplate redis;
    private final JsonMapper json;
    private final Clock clock;
    private final AtomicReference<@Nullable Mono<String>> inFlight = new AtomicReference<>();
    private final AtomicReference<@Nullable CachedToken> local = new AtomicReference<>();

    /** A token and its expiry time. */
    record CachedToken(String token, Instant until) {}

    /** Returns a valid token. */
    Mono<String> token() {
        return cachedToken()
                .filter(this::isValid)
                .map(CachedToken::token)
                .switchIfEmpty(Mono.defer(() -> fetchOnce("")))
                .onErrorResume(DataAccessException.class, away -> withoutRedis(""));
    }

    /** Returns a replacement for a token that WeChat has rejected. */
    Mono<String> replaceRejected(String refused) {
        return redis.execute(DROP, List.of(key()), List.of(refused))
                .then(Mono.defer(() -> cachedToken()
                        .filter(this::isValid)
                        .map(CachedToken::token)
                        .switchIfEmpty(Mono.defer(() -> fetchOnce(refused)))))
                .onErrorResume(DataAccessException.class, away -> withoutRedis(refused));
    }

    private Mono<String> withoutRedis(String refused) {
        return Mono.justOrEmpty(local.get())
                .filter(own -> isValid(own) && !own.token.equals(refused))
                .switchIfEmpty(Mono.defer(() -> requestOtherThan(refused)))
                .map(CachedToken::token);
    }

    /** Renews a token that is about to expire, so that no caller has to wait. */
    @Scheduled(fixedDelay = 60_000, initialDelay = 60_000)
    Mono<Void> renewAhead() {
        // The key names the account, which the guide can change.
        return Mono.defer(this::cachedToken)
                .filter(token -> token.until.isBefore(Instant.now(clock).plus(RENEW_BEFORE_END)))
                .flatMap(ending -> fetchOnce(ending.token))
                .then();
    }

    private boolean isValid(CachedToken shared) {
        return shared.until.isAfter(Instant.now(clock).plus(SAFETY));
    }

    private Mono<CachedToken> cachedToken() {
        return redis.opsForValue()
                .get(key())
                .map(stored -> json.readValue(stored, CachedToken.class))
                .doOnNext(local::set);
    }

    /** Shares one request among the callers in this instance. */
    private Mono<String> fetchOnce(String other) {
        Mono<String> mine = Mono.defer(() -> fetchLocked(other))
                .doFinally(end -> inFlight.set(null))
                .cache();
        Mono<String> first = inFlight.compareAndExchange(null, mine);
        return first == null ? mine : first;
    }

    /** Takes the lock shared by all instances, then checks the cache again before fetching. */
    private Mono<String> fetchLocked(String other) {
        String owner = UUID.randomUUID().toString();
        return redis.opsForValue()
                .setIfAbsent(key() + ":lock", owner, LOCK)
                .filter(locked -> locked)
                .flatMap(locked -> cachedOtherThan(other)
                        .switchIfEmpty(Mono.defer(() -> fetch(other)))
                        .flatMap(token -> unlock(owner).thenReturn(token))
                        .onErrorResume(problem -> unlock(owner).then(Mono.error(problem))))
                .switchIfEmpty(Mono.defer(() -> Mono.delay(POLL_INTERVAL).then(cachedOtherThan(other))))
                .repeatWhenEmpty(again -> again.delayElements(POLL_INTERVAL))
                .timeout(LOCK.multipliedBy(2));
    }

    private Mono<String> cachedOtherThan(String other) {
        return cachedToken().filter(this::isValid).map(CachedToken::token).filter(token -> !token.equals(other));
    }

    /** WeChat returns the same token while it considers it valid. Forces a refresh if that token was just rejected. */
    private Mono<CachedToken> requestOtherThan(String refused) {
        return request(false)
                .flatMap(shared ->
                        shared.token.equals(refused) && !expiresSoon(shared) ? request(true) : Mono.just(shared))
                .doOnNext(local::set);
    }

    private Mono<String> fetch(String refused) {
        return requestOtherThan(refused)
                .flatMap(shared -> redis.opsForValue()
                        .set(key(), json.writeValueAsString(shared), Duration.between(Instant.now(clock), shared.until))
                        .thenReturn(shared.token));
    }

    private boolean expiresSoon(CachedToken shared) {
        return shared.until.isBefore(Instant.now(clock).plus(RENEW_BEFORE_END));
    }

    private Mono<CachedToken> request(boolean force) {
        Map<String, Object> body = Map.of(
                "grant_type",
                "client_credential",
                "appid",
                account.appId(),
                "secret",
                account.credentials().secret(),
                "force_refresh",
                force);
        return http.post(PATH, "", body).map(this::cachedToken);
    }

    private CachedToken cachedToken(JsonNode answer) {
        return new CachedToken(
                answer.path("access_token").asString(),
                Instant.now(clock).plusSeconds(answer.path("expires_in").asLong()));
    }

    private Mono<Long> unlock(String owner) {
        return redis.execute(UNLOCK, List.of(key() + ":lock"), List.of(owner))
                .next()
                .defaultIfEmpty(0L);
    }

    private String key() {
        return "bandeng:{wechat:" + account.appId() + "}:token";
    }

    private static RedisScript<Long> script(String text) {
        return new DefaultRedisScript<>(text, Long.class);
    }
}
