package org.bandeng.inbox;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.notification.staff.GroupRobot;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Announces alerts in a chat group. A robot takes 20 messages a minute, so one message carries several alerts. */
@Component
@RequiredArgsConstructor
@Slf4j
class RobotAlertJob {

    /** 企业微信 limits a message to 2,048 bytes. */
    private static final int ALERTS_PER_MESSAGE = 10;

    private final GroupRobot robot;
    private final RobotProperties settings;
    private final QueueRepository queue;
    private final Sql sql;
    private final MessageSource texts;
    private final PublicAddress address;
    private final Clock clock;

    @DueJob
    Mono<Void> announce() {
        return Mono.defer(() -> robot.isConfigured() ? announceDue() : Mono.empty());
    }

    private Mono<Void> announceDue() {
        return queue.alerts(new QueueRepository.Reader(TicketVisibility.ALL, true))
                .filter(alert -> !alert.today())
                .collectList()
                .flatMap(this::claim)
                .filter(due -> !due.isEmpty())
                .delayUntil(this::send)
                .flatMapIterable(due -> due)
                .concatMap(alert -> sql.execute(
                        "update robot_alert set next_at = $2 where alert = $1",
                        alert.id(),
                        clock.instant().plus(alert.emergency() ? settings.repeat() : Duration.ofDays(1))))
                .then()
                .doOnError(problem -> log.warn(
                        "The group robot did not take an alert, trying again in 15 seconds: {}", problem.getMessage()))
                .onErrorComplete();
    }

    /** Claims the due alerts so that only one instance sends each. If sending fails, the claim expires after 15 seconds, just beyond the robot's timeout. */
    private Mono<List<Alert>> claim(List<Alert> alerts) {
        return sql.query(
                        String.class, """
                with ended as (delete from robot_alert where alert <> all($1))
                insert into robot_alert select id, $2 + interval '15 seconds' from unnest($1) id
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
        return robot.alert(text);
    }
}
