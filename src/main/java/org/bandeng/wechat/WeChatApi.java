package org.bandeng.wechat;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.OpenId;
import org.bandeng.notification.DeliveryRoute;
import org.springframework.http.HttpMethod;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Calls the WeChat API with the shared access token. Retries once with a new token if it is rejected. */
@Component
@RequiredArgsConstructor
public class WeChatApi {

    static final String CUSTOM_SEND = "/cgi-bin/message/custom/send";
    private static final String TEMPLATE_SEND = "/cgi-bin/message/template/send";
    private static final String SUBSCRIBE_SEND = "/cgi-bin/message/subscribe/bizsend";

    /** The errcode of /cgi-bin/menu/get when there is no menu. */
    private static final int NO_MENU = 46003;

    private final AccessTokens tokens;
    private final WeChatHttp http;
    private final ApiCircuitBreaker circuitBreaker;
    private final SendFailures sendFailures;
    private final MeterRegistry meters;

    Mono<Void> send(OpenId to, ServiceMessage message, boolean aiMade, boolean urgent) {
        return postMessage(CUSTOM_SEND, "", urgent, message.bodyFor(to, aiMade)).then();
    }

    /** Shows "对方正在输入…"; the resident must have written within 30 s ("客服输入状态", WeChat docs). */
    Mono<Void> typing(OpenId to) {
        return post("/cgi-bin/message/custom/typing", Map.of("touser", to.value(), "command", "Typing"))
                .then();
    }

    /** Sends a template message and returns WeChat's message id. */
    Mono<String> sendTemplate(TemplateMessage message, String clientMsgId, boolean urgent) {
        return postMessage(TEMPLATE_SEND, message.templateId(), urgent, message.templateBody(clientMsgId))
                .map(WeChatApi::msgId);
    }

    /** Sends a subscription message and returns WeChat's message id, or an empty string if there is none. */
    Mono<String> sendSubscribe(TemplateMessage message, boolean urgent) {
        return postMessage(SUBSCRIBE_SEND, message.templateId(), urgent, message.subscribeBody())
                .map(WeChatApi::msgId);
    }

    Mono<Boolean> isBlocked(DeliveryRoute route) {
        String path = switch (route.channel()) {
            case TEMPLATE -> TEMPLATE_SEND;
            case SUBSCRIBE -> SUBSCRIBE_SEND;
            case SERVICE, PASSIVE, WECOM -> CUSTOM_SEND;
        };
        return circuitBreaker.isBlocked(path, route.templateId());
    }

    /** Reads the id as a string, because it exceeds the precision of a double. */
    private static String msgId(JsonNode answer) {
        return answer.path("msgid").asString("");
    }

    /** Downloads a resident's media ("获取临时素材", WeChat docs). */
    Mono<byte[]> downloadMedia(String mediaId) {
        return call(
                "/cgi-bin/media/get", token -> http.download("/cgi-bin/media/get", token, Map.of("media_id", mediaId)));
    }

    /** Uploads a picture and returns its media id, valid for three days ("新增临时素材", WeChat docs). */
    Mono<String> uploadImage(String fileName, byte[] bytes) {
        String path = "/cgi-bin/media/upload";
        return call(path, token -> http.upload(path, token, "image", fileName, bytes))
                .map(answer -> answer.path("media_id").asString(""));
    }

    /**
     * Creates a permanent QR code.
     *
     * @param scene 1 to 64 characters
     */
    Mono<QrCode> createQrCode(String scene) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("action_name", "QR_LIMIT_STR_SCENE");
        body.put("action_info", Map.of("scene", Map.of("scene_str", scene)));
        return post("/cgi-bin/qrcode/create", body)
                .map(answer -> new QrCode(
                        answer.path("ticket").asString(""), answer.path("url").asString("")));
    }

    /**
     * Creates a temporary QR code.
     *
     * @param scene 1 to 64 characters
     * @param life at most 30 days
     */
    Mono<QrCode> createQrCode(String scene, Duration life) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("expire_seconds", life.toSeconds());
        body.put("action_name", "QR_STR_SCENE");
        body.put("action_info", Map.of("scene", Map.of("scene_str", scene)));
        return post("/cgi-bin/qrcode/create", body)
                .map(answer -> new QrCode(
                        answer.path("ticket").asString(""), answer.path("url").asString("")));
    }

    /**
     * A QR code of the account.
     *
     * @param ticket the key for fetching WeChat's image of the code
     * @param url the URL to encode
     */
    record QrCode(String ticket, String url) {}

    Mono<Void> createMenu(Map<String, Object> menu) {
        return post("/cgi-bin/menu/create", menu).then();
    }

    /** The menu as it is now; empty if there is none. */
    Mono<JsonNode> menu() {
        String path = "/cgi-bin/menu/get";
        // Having no menu is an answer, and must not be recorded as a fault of the connection.
        return call(
                        path,
                        token -> http.get(path, token, Map.of())
                                .onErrorComplete(problem ->
                                        problem instanceof WeChatException none && none.errcode() == NO_MENU))
                .map(answer -> answer.path("menu"));
    }

    /** Returns the ticket that signs pages for the JS-SDK. */
    public Mono<String> jsTicket() {
        String path = "/cgi-bin/ticket/getticket";
        return call(path, token -> http.get(path, token, Map.of("type", "jsapi")))
                .map(answer -> answer.path("ticket").asString(""));
    }

    /**
     * Calls an API without arguments, to learn whether the account may use it. A refusal is no fault, so it pauses nothing.
     *
     * @return the answer, which is a missing node if WeChat wants arguments; empty if the account lacks the right
     */
    public Mono<JsonNode> probe(HttpMethod method, String path) {
        return Mono.defer(() -> retryingToken(token -> method.equals(HttpMethod.GET)
                        ? http.get(path, token, Map.of())
                        : http.post(path, token, Map.of())))
                .onErrorResume(WeChatException.class, answer -> {
                    if (answer.lacksRight()) {
                        return Mono.empty();
                    }
                    return isAboutArguments(answer) ? Mono.just(MissingNode.getInstance()) : Mono.error(answer);
                });
    }

    private static boolean isAboutArguments(WeChatException answer) {
        return switch (ErrorCategory.of(answer.errcode())) {
            case RETRY, SLOW_DOWN, DAILY_QUOTA, REFRESH_TOKEN -> false;
            default ->
                answer.errcode() != WeChatException.NO_ERRCODE
                        && !ApiCircuitBreaker.affectsWholeAccount(answer.errcode());
        };
    }

    private Mono<JsonNode> post(String path, Map<String, Object> body) {
        return call(path, token -> http.post(path, token, body));
    }

    private Mono<JsonNode> postMessage(String path, String part, boolean urgent, Map<String, Object> body) {
        return circuitBreaker.execute(
                path, part, urgent, sendFailures.watch(withToken(token -> http.post(path, token, body))));
    }

    private <T> Mono<T> call(String path, Function<String, Mono<T>> call) {
        return circuitBreaker.execute(path, "", false, withToken(call));
    }

    private <T> Mono<T> withToken(Function<String, Mono<T>> call) {
        return retryingToken(call).doOnError(WeChatException.class, this::count);
    }

    private <T> Mono<T> retryingToken(Function<String, Mono<T>> call) {
        return wrapTokenError(tokens.token())
                .flatMap(token -> call.apply(token)
                        .onErrorResume(
                                WeChatApi::isTokenRefused,
                                refused -> wrapTokenError(tokens.replaceRejected(token))
                                        .flatMap(call)));
    }

    private void count(WeChatException problem) {
        String code = problem.errcode() == WeChatException.NO_ERRCODE
                ? "http-" + problem.httpStatus()
                : String.valueOf(problem.errcode());
        meters.counter("bandeng.wechat.errors", "code", code).increment();
    }

    private static Mono<String> wrapTokenError(Mono<String> token) {
        return token.onErrorMap(NoTokenException::new);
    }

    /** There was no access token to make the call with, so it was not made. */
    static final class NoTokenException extends RuntimeException {
        NoTokenException(Throwable cause) {
            super("there is no access token: " + cause.getMessage(), cause);
        }
    }

    private static boolean isTokenRefused(Throwable problem) {
        return problem instanceof WeChatException refused
                && ErrorCategory.of(refused.errcode()) == ErrorCategory.REFRESH_TOKEN;
    }
}
