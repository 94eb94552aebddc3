package org.bandeng.inbox;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.Encryption;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.web.PublicAddress;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Announces alerts in a chat group. The robots of 企业微信 (群机器人配置说明) and 钉钉 (自定义机器人接入) take the same text message.
 * Both allow 20 messages a minute, so one message carries several alerts.
 */
@Component
@RequiredArgsConstructor
@Slf4j
class RobotAlertJob {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** 企业微信 limits a message to 2,048 bytes. */
    private static final int ALERTS_PER_MESSAGE = 10;

    private final RobotProperties robot;
    private final QueueRepository queue;
    private final Sql sql;
    private final WebClient.Builder http;
    private final MessageSource texts;
    private final PublicAddress address;
    private final Clock clock;

    /** A robot's response. Both robots report errors with HTTP status 200. */
    record Answer(int errcode, @Nullable String errmsg) {}

    @DueJob
    Mono<Void> announce() {
        return robot.url().isEmpty()
                ? Mono.empty()
                : Flux.defer(() -> queue.alerts(new QueueRepository.Reader(TicketVisibility.ALL, true)))
                        .collectList()
                        .flatMap(this::claim)
                        .filter(due -> !due.isEmpty())
                        .delayUntil(this::send)
                        .flatMapIterable(due -> due)
                        .concatMap(alert -> sql.execute(
                                "update robot_alert set next_at = $2 where alert = $1",
                                alert.id(),
                                clock.instant().plus(alert.emergency() ? robot.repeat() : Duration.ofDays(1))))
                        .then()
                        .doOnError(problem -> log.warn(
                                "The group robot did not take an alert, trying again in a minute: {}",
                                problem.getMessage()))
                        .onErrorComplete();
    }

    /** Claims the due alerts so that only one instance sends each. If sending fails, the claim expires after a minute. */
    private Mono<List<Alert>> claim(List<Alert> alerts) {
        return sql.query(
                        String.class, """
                with ended as (delete from robot_alert where alert <> all($1))
                insert into robot_alert select id, $2 + interval '1 minute' from unnest($1) id
                where not exists (select 1 from robot_alert where alert = id and next_at > $2) limit $3
                on conflict (alert) do update set next_at = excluded.next_at where robot_alert.next_at <= $2 returning alert""", alerts.stream().map(Alert::id).toList(), clock.instant(), ALERTS_PER_MESSAGE)
                .collectList()
                .map(ids -> alerts.stream()
                        .filter(alert -> ids.contains(alert.id()))
                        .toList());
    }

    private Mono<Void> send(List<Alert> alerts) {
        String text = alerts.stream()
                .map(alert -> texts.getMessage(
                        alert.emergency() ? "robot.emergency" : "robot.waiting",
                        new Object[] {
                            alert.subject(),
                            address.get().map(here -> here + alert.path()).orElse("")
                        },
                        Locale.CHINA))
                .collect(Collectors.joining("\n"));
        return http.build()
                .post()
                .uri(URI.create(robot.url() + signature()))
                .bodyValue(Map.of("msgtype", "text", "text", Map.of("content", text)))
                .retrieve()
                .bodyToMono(Answer.class)
                .single()
                .timeout(TIMEOUT)
                .flatMap(answer ->
                        answer.errcode == 0 ? Mono.empty() : Mono.error(new IllegalStateException(answer.toString())));
    }

    private String signature() {
        if (robot.secret().isEmpty()) {
            return "";
        }
        long now = clock.millis();
        byte[] sign = Encryption.hmac(robot.secret().getBytes(StandardCharsets.UTF_8), now + "\n" + robot.secret());
        return "&timestamp=" + now + "&sign="
                + URLEncoder.encode(Base64.getEncoder().encodeToString(sign), StandardCharsets.UTF_8);
    }
}
