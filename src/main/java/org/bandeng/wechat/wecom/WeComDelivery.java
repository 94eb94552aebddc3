package org.bandeng.wechat.wecom;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import lombok.RequiredArgsConstructor;
import org.bandeng.notification.Delivery;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.PendingMessage;
import org.bandeng.notification.staff.StaffChannel;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Sends the outbox's messages through 企业微信. A call without an answer is repeated: for staff, twice is better than never. */
@Component
@RequiredArgsConstructor
class WeComDelivery implements StaffChannel {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final WeComApp app;
    private final WeComApi api;
    private final Clock clock;
    private volatile Instant downUntil = Instant.MIN;

    @Override
    public boolean isConnected() {
        return app.isConnected();
    }

    @Override
    public boolean isDown() {
        return clock.instant().isBefore(downUntil);
    }

    @Override
    public Mono<Delivery.Outcome> send(String user, PendingMessage message) {
        return api.sendText(user, message.text())
                .<Delivery.Outcome>thenReturn(new Delivery.Outcome.Sent(""))
                .onErrorResume(WeComException.class, refused -> Mono.just(outcomeOf(refused, message)))
                .doOnNext(outcome -> downUntil = outcome instanceof Delivery.Outcome.Unavailable
                        ? clock.instant().plus(PAUSE)
                        : Instant.MIN);
    }

    /** A hiccup gets a second try unless there is danger. After that, and after a refusal, the official account takes over. */
    private static Delivery.Outcome outcomeOf(WeComException refused, PendingMessage message) {
        String problem = refused.getMessage()
                + (refused.reason() == WeComException.Reason.ADDRESS ? " for the ip " + refused.detail() : "");
        if (refused.reason() == WeComException.Reason.USER) {
            return new Delivery.Outcome.Closed(problem, MessageQuota.ClosedReason.NO_RIGHT);
        }
        return refused.reason() == WeComException.Reason.UNREACHABLE && message.attempt() == 1 && !message.urgent()
                ? new Delivery.Outcome.Retry(problem, SOON)
                : new Delivery.Outcome.Unavailable(problem, PAUSE);
    }
}
