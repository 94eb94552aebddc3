package org.bandeng.sandbox;

import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import lombok.RequiredArgsConstructor;
import org.bandeng.wechat.SandboxMode;
import org.bandeng.wechat.WeChatAccount;
import org.springframework.context.annotation.Conditional;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Provides what all simulated WeChat APIs share: access tokens, the response format and fault injection. */
@Component
@Conditional(SandboxMode.class)
@RequiredArgsConstructor
public class SimulatedPlatform {

    private static final Map<Integer, String> ERRMSG = Map.ofEntries(
            Map.entry(-1, "system error"),
            Map.entry(0, "ok"),
            Map.entry(40001, "invalid credential, access_token is invalid or not latest"),
            Map.entry(40003, "invalid openid"),
            Map.entry(40007, "invalid media_id"),
            Map.entry(40008, "invalid message type"),
            Map.entry(40013, "invalid appid"),
            Map.entry(40029, "invalid code"),
            Map.entry(40125, "invalid appsecret"),
            Map.entry(40163, "code been used"),
            Map.entry(40164, "invalid ip 127.0.0.1, not in whitelist"),
            Map.entry(40200, "invalid account type"),
            Map.entry(41001, "access_token missing"),
            Map.entry(42001, "access_token expired"),
            Map.entry(43004, "require subscribe"),
            Map.entry(43101, "user refuse to accept the msg"),
            Map.entry(45009, "reach max api daily quota limit"),
            Map.entry(45015, "response out of time limit or subscription is canceled"),
            Map.entry(45047, "out of response count limit"),
            Map.entry(46003, "menu no exist"),
            Map.entry(47001, "data format error"),
            Map.entry(47003, "argument invalid"),
            Map.entry(48001, "api unauthorized"));

    private final WeChatAccount.Credentials account;
    private final SandboxProperties properties;
    private final Faults faults;
    private final JsonMapper json;
    private final Clock clock;
    private final Map<String, Instant> tokens = new ConcurrentHashMap<>();

    /** Issues an access token if the app id and secret are correct. */
    public Map<String, Object> issueToken(JsonNode request) {
        if (faults.has(Fault.ADDRESS_NOT_LISTED)) {
            return response(40164);
        }
        if (!account.appId().equals(request.path("appid").asString(""))) {
            return response(40013);
        }
        if (!account.secret().equals(request.path("secret").asString(""))) {
            return response(40125);
        }
        String token = "sandbox-" + UUID.randomUUID();
        tokens.values().removeIf(until -> until.isBefore(Instant.now(clock)));
        tokens.put(token, Instant.now(clock).plus(properties.tokenLife()));
        return Map.of(
                "access_token", token, "expires_in", properties.tokenLife().toSeconds());
    }

    /** Runs an API call unless its token is invalid or an active fault rejects it. */
    public Mono<Map<String, Object>> call(String token, Supplier<Map<String, Object>> work) {
        return callAsync(token, () -> Mono.fromSupplier(work));
    }

    public Mono<Map<String, Object>> callAsync(String token, Supplier<Mono<Map<String, Object>>> work) {
        if (faults.has(Fault.DOWN)) {
            return Mono.error(new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE));
        }
        int refused = errorCodeFor(token);
        if (refused != 0) {
            return Mono.just(response(refused));
        }
        Mono<Map<String, Object>> done = Mono.defer(work);
        return faults.has(Fault.SILENT)
                ? done.flatMap(answer -> Mono.delay(Faults.TIMEOUT_DELAY).thenReturn(answer))
                : done;
    }

    private int errorCodeFor(String token) {
        if (faults.has(Fault.BUSY)) {
            return -1;
        }
        if (faults.has(Fault.QUOTA)) {
            return 45009;
        }
        if (token.isEmpty()) {
            return 41001;
        }
        Instant until = tokens.get(token);
        // WeChat checks the address only when it issues a token, so refuse the old token too.
        if (until == null || faults.has(Fault.TOKENS_REFUSED) || faults.has(Fault.ADDRESS_NOT_LISTED)) {
            return 40001;
        }
        return until.isBefore(Instant.now(clock)) ? 42001 : 0;
    }

    public JsonNode read(String body) {
        try {
            return json.readTree(body);
        } catch (JacksonException e) {
            return json.createObjectNode();
        }
    }

    public static Map<String, Object> response(int errcode) {
        return response(errcode, Map.of());
    }

    public static Map<String, Object> response(int errcode, Map<String, Object> more) {
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("errcode", errcode);
        answer.put("errmsg", ERRMSG.getOrDefault(errcode, "error"));
        answer.putAll(more);
        return answer;
    }
}
