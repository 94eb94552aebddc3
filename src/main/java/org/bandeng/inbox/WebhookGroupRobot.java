package org.bandeng.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bandeng.chinese.Markup;
import org.bandeng.crypto.Encryption;
import org.bandeng.data.Settings;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.notification.staff.RobotStatus;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import reactor.core.publisher.Mono;

/**
 * Posts to the webhook of a robot of 企业微信 (消息推送配置说明) or 钉钉 (自定义机器人接入). Both take the same text message but name
 * mentions differently. The message carries both forms, because a relay's address does not tell which robot is behind it.
 */
@Component
class WebhookGroupRobot implements GroupRobot {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** 企业微信 refuses a longer text. */
    private static final int MAX_BYTES = 2048;

    /** A robot of 钉钉 that is secured by a keyword refuses a text without it. */
    private static final String KEYWORD = "【板凳】";

    private final RobotProperties configured;
    private final Settings settings;
    private final RobotStatus status;
    private final WebClient http;
    private final Clock clock;

    /** A robot's response. Both robots report errors with HTTP status 200. */
    record Answer(int errcode, @Nullable String errmsg) {}

    WebhookGroupRobot(
            RobotProperties configured, Settings settings, RobotStatus status, WebClient.Builder http, Clock clock) {
        this.configured = configured;
        this.settings = settings;
        this.status = status;
        this.http = http.build();
        this.clock = clock;
    }

    @Override
    public boolean isConfigured() {
        return !current().url().isEmpty();
    }

    @Override
    public Mono<Void> alert(String text) {
        return Mono.defer(() -> postNoting(current(), text));
    }

    @Override
    public Mono<Void> inform(String text) {
        return Mono.defer(() -> postNoting(current().withoutMentions(), text));
    }

    @Override
    public Mono<Void> alertAt(String url, String secret, String text) {
        return Mono.defer(() -> post(configured.at(url, secret), text));
    }

    /** An address in the environment comes with its own secret, never with one that was stored for another robot. */
    private RobotProperties current() {
        return configured.url().isEmpty() ? configured.at(settings.get(URL), settings.get(SECRET)) : configured;
    }

    private Mono<Void> postNoting(RobotProperties robot, String text) {
        return post(robot, text)
                .doOnSuccess(posted -> status.clear())
                .doOnError(PostException.class, failure -> status.failed(failure.reason()));
    }

    private Mono<Void> post(RobotProperties robot, String text) {
        if (robot.url().isEmpty()) {
            return Mono.empty();
        }
        String content = shortened(Markup.withoutStrayLinks(text.startsWith(KEYWORD) ? text : KEYWORD + text));
        return Mono.defer(() -> http.post()
                        .uri(URI.create(robot.url() + signature(robot)))
                        .bodyValue(message(robot, content))
                        .retrieve()
                        .bodyToMono(Answer.class))
                .single()
                .timeout(TIMEOUT)
                .onErrorMap(failure -> PostException.unanswered(describe(failure)))
                .filter(answer -> answer.errcode != 0)
                .map(answer -> answer.errcode + " " + Objects.requireNonNullElse(answer.errmsg, ""))
                .flatMap(answer -> Mono.error(PostException.refused(answer)));
    }

    /** Leaves out the failure's own message, which may quote the address. */
    private static String describe(Throwable failure) {
        return failure instanceof WebClientResponseException response
                ? "HTTP " + response.getStatusCode().value()
                : NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName();
    }

    private static Map<String, Object> message(RobotProperties robot, String text) {
        List<String> mobiles = robot.mentionedMobiles();
        List<String> users = robot.mentionedUsers();
        List<String> named = users.stream()
                .filter(user -> !user.equals(RobotProperties.EVERYBODY))
                .toList();
        return Map.of(
                "msgtype", "text",
                "text", Map.of("content", text, "mentioned_list", users, "mentioned_mobile_list", mobiles),
                "at", Map.of("isAtAll", named.size() < users.size(), "atUserIds", named, "atMobiles", mobiles));
    }

    /** The encoder stops before the first character that does not fit whole. */
    private static String shortened(String text) {
        CharBuffer characters = CharBuffer.wrap(text);
        boolean tooLong = UTF_8.newEncoder()
                .encode(characters, ByteBuffer.allocate(MAX_BYTES), true)
                .isOverflow();
        return tooLong ? text.substring(0, characters.position()) : text;
    }

    private String signature(RobotProperties robot) {
        if (robot.secret().isEmpty()) {
            return "";
        }
        long now = clock.millis();
        byte[] sign = Encryption.hmac(robot.secret().getBytes(UTF_8), now + "\n" + robot.secret());
        return "&timestamp=" + now + "&sign="
                + URLEncoder.encode(Base64.getEncoder().encodeToString(sign), UTF_8);
    }
}
