package org.bandeng.account;

import java.time.Duration;
import java.util.Locale;
import lombok.RequiredArgsConstructor;
import org.bandeng.crypto.RandomCodes;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.http.HttpCookie;
import org.springframework.http.ResponseCookie;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Remembers the browsers from which an account has logged in. A cookie identifies the browser and grants nothing except login
 * attempts.
 */
@Component
@RequiredArgsConstructor
class KnownBrowsers {

    static final String COOKIE = "known-browser";

    private static final Duration TTL = Duration.ofDays(180);
    private static final int BYTES = 16;

    private final ReactiveStringRedisTemplate redis;

    /** Returns the browser's id if the account has logged in from it; otherwise an empty string. */
    Mono<String> find(ServerWebExchange exchange, String account) {
        String id = id(exchange);
        return id.isEmpty()
                ? Mono.just("")
                : redis.opsForSet()
                        .isMember(key(id), account.toLowerCase(Locale.ROOT))
                        .map(known -> known ? id : "");
    }

    /** Remembers that the account has logged in from the browser. */
    Mono<Void> remember(ServerWebExchange exchange, String account) {
        String known = id(exchange);
        String id = known.isEmpty() ? newId() : known;
        exchange.getResponse()
                .addCookie(ResponseCookie.from(COOKIE, id)
                        .path("/login")
                        .maxAge(TTL)
                        .httpOnly(true)
                        .secure("https".equals(exchange.getRequest().getURI().getScheme()))
                        .sameSite("Lax")
                        .build());
        return redis.opsForSet()
                .add(key(id), account.toLowerCase(Locale.ROOT))
                .then(redis.expire(key(id), TTL))
                .then();
    }

    private static String id(ServerWebExchange exchange) {
        HttpCookie cookie = exchange.getRequest().getCookies().getFirst(COOKIE);
        return cookie != null && cookie.getValue().matches("[0-9a-f]{32}") ? cookie.getValue() : "";
    }

    private static String newId() {
        return RandomCodes.hex(BYTES);
    }

    private static String key(String id) {
        return "bandeng:known-browser:" + id;
    }
}
