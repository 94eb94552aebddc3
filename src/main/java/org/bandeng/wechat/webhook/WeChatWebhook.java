package org.bandeng.wechat.webhook;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.OpenId;
import org.bandeng.wechat.RepairLinks;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.WeChatProperties;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * The webhook endpoint for WeChat. It rejects calls without a valid signature. Signed calls get a timely, valid response,
 * because WeChat otherwise tells the resident that the service is broken.
 *
 * <p>It runs before the filters and controllers for browsers. A signed call needs none of them, and they cost more than
 * analyzing the message.
 */
@Component
@RequiredArgsConstructor
@Slf4j
class WeChatWebhook implements HttpHandlerDecoratorFactory {

    private static final String PATH = "/wechat";
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,11}");

    private final WeChatAccount account;
    private final WeChatProperties properties;
    private final WebhookMessageHandler webhookMessageHandler;
    private final ReplayGuard seen;
    private final RepairLinks repairLinks;
    private final Clock clock;

    @Override
    public HttpHandler apply(HttpHandler pages) {
        return (request, response) ->
                request.getPath().pathWithinApplication().value().equals(PATH)
                        ? Mono.defer(() -> handle(request))
                                .onErrorResume(problem -> {
                                    response.setStatusCode(statusFor(problem));
                                    // Otherwise the server reads a refused body to its end.
                                    response.getHeaders().setConnection("close");
                                    return Mono.just("");
                                })
                                .flatMap(body -> write(body, response))
                        : pages.handle(request, response);
    }

    private Mono<String> handle(ServerHttpRequest request) {
        if (request.getHeaders().getContentLength() > properties.maxBody().toBytes()) {
            throw tooLarge();
        }
        Call call = Call.of(request);
        String token = verify(call);
        if (request.getMethod().equals(HttpMethod.GET)) {
            // WeChat verifies the URL when staff save it in the console. Mark that signature as used.
            return seen.claimSignature(call.signature, "").thenReturn(call.echostr);
        }
        if (!request.getMethod().equals(HttpMethod.POST)) {
            throw new Refusal(HttpStatus.METHOD_NOT_ALLOWED, "it is neither GET nor POST");
        }
        return body(request).flatMap(body -> receive(call, plaintext(call, token, body)));
    }

    private Mono<String> receive(Call call, Plaintext clear) {
        // In compatible mode, the signature of an encrypted call could be reused for a plain one.
        return clear.key != null && !properties.compatible()
                ? answer(call, clear, Duration.ZERO)
                : seen.claimSignature(call.signature, clear.body)
                        .timed()
                        .flatMap(own -> own.get()
                                ? answer(call, clear, own.elapsedSinceSubscription())
                                : Mono.error(new Refusal(
                                        HttpStatus.FORBIDDEN, "another body came under its signature before")));
    }

    /** WeChat retries after a server error. The URL contains an openid and is not logged. */
    private static HttpStatus statusFor(Throwable problem) {
        if (problem instanceof Refusal refusal) {
            log.warn("A call to /wechat was refused", refusal);
            return refusal.status;
        }
        log.error("A call could not be taken; WeChat is left to repeat it", problem);
        return HttpStatus.INTERNAL_SERVER_ERROR;
    }

    /** Verifies the signature and then the timestamp. Returns the token that the call is signed with. */
    private String verify(Call call) {
        String token = account.credentials()
                .tokenOf(call.signature, call.timestamp, call.nonce)
                .orElseThrow(() -> new Refusal(
                        HttpStatus.FORBIDDEN, "its signature is wrong; is bandeng.wechat.token that of the console?"));
        Duration skew = Duration.between(call.time(), Instant.now(clock)).abs();
        if (skew.compareTo(properties.maxClockSkew()) > 0) {
            throw new Refusal(HttpStatus.FORBIDDEN, "its timestamp is %s off; is the clock right?".formatted(skew));
        }
        return token;
    }

    private Mono<String> body(ServerHttpRequest request) {
        int limit = Math.toIntExact(properties.maxBody().toBytes());
        return DataBufferUtils.join(request.getBody(), limit)
                .map(WeChatWebhook::utf8)
                .defaultIfEmpty("")
                .onErrorMap(DataBufferLimitException.class, e -> tooLarge());
    }

    private Refusal tooLarge() {
        return new Refusal(
                HttpStatus.CONTENT_TOO_LARGE,
                "its body is larger than " + properties.maxBody().toBytes() + " bytes");
    }

    private static String utf8(DataBuffer buffer) {
        try {
            return buffer.toString(StandardCharsets.UTF_8);
        } finally {
            DataBufferUtils.release(buffer);
        }
    }

    /**
     * A plaintext body with the token and key for its response.
     *
     * @param key null if the call was not encrypted
     */
    private record Plaintext(
            String body, String token, @Nullable MessageCrypto key) {}

    /** Returns the plaintext body. For an encrypted call only the decrypted part counts, even in compatible mode. */
    private Plaintext plaintext(Call call, String token, String body) {
        if (!call.encrypted) {
            if (account.credentials().crypto().isPresent() && !properties.compatible()) {
                throw new Refusal(HttpStatus.FORBIDDEN, "it is not encrypted; choose the safe mode in the console");
            }
            return new Plaintext(body, token, null);
        }
        if (account.credentials().cryptos().isEmpty()) {
            throw new Refusal(HttpStatus.FORBIDDEN, "it is encrypted; set bandeng.wechat.encoding-aes-key");
        }
        try {
            String encrypt = MessageXml.read(body).get("Encrypt");
            if (!MessageSignature.matches(call.msgSignature, token, call.timestamp, call.nonce, encrypt)) {
                throw new Refusal(HttpStatus.FORBIDDEN, "its msg_signature is wrong");
            }
            return decrypted(encrypt, token);
        } catch (MessageXml.UnreadableException e) {
            // The author is unknown, so keep the body only if plain messages are accepted.
            if (!properties.compatible()) {
                throw new Refusal(HttpStatus.FORBIDDEN, "it says that it is encrypted, and is not");
            }
            return new Plaintext(body, token, null);
        }
    }

    /** Decrypts with the current key, or else the previous one. */
    private Plaintext decrypted(String encrypt, String token) {
        MessageCrypto.DecryptionException refused = null;
        for (MessageCrypto key : account.credentials().cryptos()) {
            try {
                return new Plaintext(key.decrypt(encrypt), token, key);
            } catch (MessageCrypto.DecryptionException e) {
                refused = refused == null ? e : refused;
            }
        }
        throw new Refusal(
                HttpStatus.FORBIDDEN, "it cannot be decrypted: " + (refused == null ? "" : refused.getMessage()));
    }

    private Mono<String> answer(Call call, Plaintext clear, Duration spent) {
        return webhookMessageHandler
                .handle(clear.body, call.timestamp + call.nonce, call.openId, spent)
                .filter(answered -> !answered.reply().isEmpty())
                .map(answered -> renderReply(call, clear, answered))
                .defaultIfEmpty(PassiveReply.NO_REPLY);
    }

    private String renderReply(Call call, Plaintext clear, WebhookMessageHandler.Answered answered) {
        String xml = PassiveReply.to(answered.incoming(), Instant.now(clock))
                .write(repairLinks.addTo(answered.reply().text()));
        if (clear.key == null) {
            return xml;
        }
        String encrypt = clear.key.encrypt(xml);
        String signature = MessageSignature.of(clear.token, call.timestamp, call.nonce, encrypt);
        return PassiveReply.encrypted(encrypt, signature, call.timestamp, call.nonce);
    }

    /** Writes the response. The signature does not cover {@code echostr}, so browsers must not execute anything in it. */
    private static Mono<Void> write(String body, ServerHttpResponse response) {
        HttpHeaders headers = response.getHeaders();
        headers.set(
                HttpHeaders.CONTENT_TYPE,
                body.startsWith("<xml>") ? "text/xml;charset=UTF-8" : "text/plain;charset=UTF-8");
        headers.set(HttpHeaders.CACHE_CONTROL, "no-store");
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox");
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        headers.setContentLength(bytes.length);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(bytes)));
    }

    /** The parameters of a call. */
    private record Call(
            String signature,
            String timestamp,
            String nonce,
            String echostr,
            boolean encrypted,
            String msgSignature,
            Optional<OpenId> openId) {

        static Call of(ServerHttpRequest request) {
            return new Call(
                    parameter(request, "signature"),
                    parameter(request, "timestamp"),
                    parameter(request, "nonce"),
                    parameter(request, "echostr"),
                    "aes".equals(parameter(request, "encrypt_type")),
                    parameter(request, "msg_signature"),
                    openId(parameter(request, "openid")));
        }

        private static String parameter(ServerHttpRequest request, String name) {
            return Objects.requireNonNullElse(request.getQueryParams().getFirst(name), "");
        }

        private static Optional<OpenId> openId(String value) {
            try {
                return Optional.of(new OpenId(value));
            } catch (IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        /** Returns the call's time; the epoch if the timestamp is not a number. */
        Instant time() {
            return SECONDS.matcher(timestamp).matches()
                    ? Instant.ofEpochSecond(Long.parseLong(timestamp))
                    : Instant.EPOCH;
        }
    }

    /** Rejects a call. The caller sees only the HTTP status. */
    private static final class Refusal extends RuntimeException {
        private final HttpStatus status;

        Refusal(HttpStatus status, String message) {
            super(message);
            this.status = status;
        }
    }
}
