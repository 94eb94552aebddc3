package org.bandeng.wechat;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.bandeng.community.OpenId;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriUtils;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/** Identifies a page visitor through WeChat OAuth ("网页授权"). The scope {@code snsapi_base} shows no consent prompt. */
@Component
public class WeChatLogin {

    private static final String PATH = "/sns/oauth2/access_token";

    /** Browsers repeat the request when prefetching or going back. The repeat gets the cached result. */
    private static final Duration SAME_ANSWER = Duration.ofMinutes(1);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(300);
    private static final int USED = 40163;

    private final WeChatAccount account;
    private final WeChatHttp http;
    private final ReactiveStringRedisTemplate redis;

    WeChatLogin(WeChatAccount account, WeChatHttp http, ReactiveStringRedisTemplate redis) {
        this.account = account;
        this.http = http;
        this.redis = redis;
    }

    /**
     * Builds the authorization URL. WeChat requires this parameter order and the fragment.
     *
     * @param callback the redirect URL, which receives {@code code} and {@code state}
     * @param state at most 128 letters and digits
     */
    public URI authorize(String callback, String state) {
        return URI.create(
                "%s/connect/oauth2/authorize?appid=%s&redirect_uri=%s&response_type=code&scope=snsapi_base&state=%s#wechat_redirect"
                        .formatted(
                                account.pageBaseUrl().get(),
                                account.appId(),
                                UriUtils.encode(callback, StandardCharsets.UTF_8),
                                state));
    }

    /** The result of a sign-in. */
    public sealed interface Who {

        /** The visitor was identified. */
        record Known(OpenId openId) implements Who {}

        /** WeChat shows an anonymous preview of the page ("快照页"). */
        record Preview() implements Who {}

        /** The code is invalid or expired. The visitor may be redirected to WeChat again. */
        record Again() implements Who {}
    }

    /**
     * Exchanges a single-use code, valid for five minutes, for the visitor's identity. Fails on WeChat errors other than an
     * invalid code.
     *
     * @param state the state issued to this browser; the same code from another browser is rejected
     */
    public Mono<Who> who(String code, String state) {
        if (!code.matches("[A-Za-z0-9_-]{1,128}")) {
            return Mono.just(new Who.Again());
        }
        String key = key(code, state);
        return remembered(key)
                .switchIfEmpty(Mono.defer(() -> exchange(code, key)))
                .onErrorResume(WeChatException.class, problem -> refused(key, problem));
    }

    private Mono<Who> exchange(String code, String key) {
        return http.get(
                        PATH,
                        "",
                        Map.of(
                                "appid",
                                account.appId(),
                                "secret",
                                account.secret(),
                                "code",
                                code,
                                "grant_type",
                                "authorization_code"))
                .flatMap(answer -> remember(key, answer));
    }

    private Mono<Who> remember(String key, JsonNode answer) {
        if (answer.path("is_snapshotuser").asInt(0) == 1) {
            return Mono.just(new Who.Preview());
        }
        OpenId openId = new OpenId(answer.path("openid").asString(""));
        return redis.opsForValue().set(key, openId.value(), SAME_ANSWER).thenReturn(new Who.Known(openId));
    }

    private Mono<Who> remembered(String key) {
        return redis.opsForValue().get(key).map(openId -> new Who.Known(new OpenId(openId)));
    }

    /** Handles a rejected code. If it was just used, the other request may not have cached its result yet. */
    private Mono<Who> refused(String key, WeChatException problem) {
        if (ErrorCategory.of(problem.errcode()) != ErrorCategory.LOGIN_AGAIN) {
            return Mono.error(problem);
        }
        Mono<Who> again = Mono.just(new Who.Again());
        return problem.errcode() == USED
                ? Mono.delay(LOOK_AGAIN).then(Mono.defer(() -> remembered(key))).switchIfEmpty(again)
                : again;
    }

    private String key(String code, String state) {
        return "bandeng:{wechat:" + account.appId() + "}:code:" + code + ":" + state;
    }
}
