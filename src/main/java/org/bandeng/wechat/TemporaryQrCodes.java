package org.bandeng.wechat;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.wechat.rights.AccountRight;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Creates QR codes that expire, for example for signing in at a meeting. */
@Service
@RequiredArgsConstructor
@Slf4j
public class TemporaryQrCodes {

    /** The maximum lifetime of a code ("生成带参数的二维码", WeChat docs). */
    private static final Duration MAX_LIFETIME = Duration.ofDays(30);

    private static final int CALLS_AT_ONCE = 8;

    /** A clerk waits for the sheet, and a proxy gives up after a minute. */
    private static final Duration SHEET_TIMEOUT = Duration.ofSeconds(30);

    /** Posters are public pages, so their visitors must not cause a call each. */
    private final Cache<String, PosterCode> posterCodes = Caffeine.newBuilder()
            .maximumSize(1_000)
            .expireAfterWrite(Duration.ofDays(1))
            .build();

    private final WeChatAccount account;
    private final WeChatApi api;
    private final AccountRights rights;
    private final Clock clock;

    /**
     * The QR code of a poster.
     *
     * @param url the URL to encode
     */
    public record PosterCode(String url, LocalDate validUntil) {}

    /** Returns a code with the longest life for a scene; empty if WeChat gives none. */
    public Mono<PosterCode> forPoster(String scene) {
        String key = account.appId() + " " + scene;
        return Mono.justOrEmpty(posterCodes.getIfPresent(key))
                .switchIfEmpty(Mono.defer(() -> create(scene, MAX_LIFETIME))
                        .map(url -> new PosterCode(url, LocalDate.now(clock).plusDays(MAX_LIFETIME.toDays() - 1)))
                        .doOnNext(code -> posterCodes.put(key, code))
                        .doOnError(
                                problem -> log.warn("A poster is shown without its QR code: {}", problem.getMessage()))
                        .onErrorComplete());
    }

    /** Creates the codes of a sheet, and returns their URLs by scene. It stops at WeChat's first failure and keeps what it has. */
    public Mono<Map<String, String>> createAll(List<String> scenes, Duration life) {
        return Flux.fromIterable(scenes)
                .flatMap(scene -> create(scene, life).map(url -> Map.entry(scene, url)), CALLS_AT_ONCE)
                .doOnError(problem -> log.warn("A sheet is shown without some QR codes: {}", problem.getMessage()))
                .onErrorComplete()
                .take(SHEET_TIMEOUT)
                .collectMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** Returns whether the account may create QR codes. */
    public boolean areOffered() {
        return rights.allows(AccountRight.QR_CODES);
    }

    /**
     * Creates a QR code and returns the URL to encode; empty if the account may not create codes.
     *
     * @param scene the value that WeChat sends us on a scan; 1 to 64 characters
     * @param life the lifetime, capped at 30 days
     */
    public Mono<String> create(String scene, Duration life) {
        if (!areOffered()) {
            return Mono.empty();
        }
        return api.createQrCode(scene, life.compareTo(MAX_LIFETIME) > 0 ? MAX_LIFETIME : life)
                .map(WeChatApi.QrCode::url);
    }
}
