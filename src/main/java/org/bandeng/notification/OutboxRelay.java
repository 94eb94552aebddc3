package org.bandeng.notification;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.live.ChangeFeed;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Sends due messages from the outbox and retries them only when needed. Any number of instances may run it concurrently. */
@Component
@Slf4j
public class OutboxRelay implements SmartLifecycle {

    /** Longer than the slowest send, which uploads a picture and retries each call once after a token refresh. */
    private static final Duration LEASE = Duration.ofMinutes(4);

    private static final Duration POLL_WHILE_STOPPING = Duration.ofMillis(20);
    private static final int BATCH_SIZE = 8;

    /** About an hour and a half of retries. After that, an important message also gets a home visit task. */
    private static final int ATTEMPTS_BEFORE_HOME_VISIT = 16;

    /**
     * WeChat drops duplicate template messages for 10 minutes ("模板消息 client_msg_id", WeChat docs). Retries end well before
     * that.
     */
    private static final int REPEATS = 6;

    private static final Duration DEDUPLICATION_WINDOW = Duration.ofMinutes(8);

    private static final Duration FIRST_WAIT = Duration.ofSeconds(2);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    private final Outbox outbox;
    private final DeliveryAttemptRepository attempts;
    private final MessageQuota messageQuota;
    private final HomeVisitTasks homeVisitTasks;
    private final NoticeTemplates templates;
    private final Delivery delivery;
    private final ChangeFeed live;
    private final MeterRegistry meters;
    private final Duration interval;
    private final Sinks.Empty<Void> stopping = Sinks.empty();
    private final AtomicReference<@Nullable Disposable> running = new AtomicReference<>();

    OutboxRelay(
            Outbox outbox,
            DeliveryAttemptRepository attempts,
            MessageQuota messageQuota,
            HomeVisitTasks homeVisitTasks,
            NoticeTemplates templates,
            Delivery delivery,
            ChangeFeed live,
            MeterRegistry meters,
            @Value("${bandeng.job-interval}") Duration interval) {
        this.outbox = outbox;
        this.attempts = attempts;
        this.messageQuota = messageQuota;
        this.homeVisitTasks = homeVisitTasks;
        this.templates = templates;
        this.delivery = delivery;
        this.live = live;
        this.meters = meters;
        this.interval = interval;
    }

    /**
     * Makes one best-effort attempt to send a text that cannot be stored. This last resort keeps the resident from waiting for
     * a reply that never comes.
     */
    public Mono<Void> sendUnrecorded(OpenId resident, String text) {
        return delivery.deliver(PendingMessage.unrecorded(resident, text), DeliveryRoute.SERVICE)
                .doOnNext(outcome -> log.warn("A resident was told without any record: {}", outcome))
                .then();
    }

    /** Returns whether WeChat currently allows the named notification to a recipient. Its delivery can still fail. */
    public Mono<Boolean> canReach(ResidentId recipient, String notice) {
        return messageQuota.statusOf(recipient).map(quota -> !quota.open(templates.routesFor(notice))
                .isEmpty());
    }

    /** Shows the typing indicator to a resident whose reply is delayed. */
    public Mono<Void> typing(OpenId resident) {
        return delivery.typing(resident);
    }

    @Override
    public void start() {
        // Poll for messages from other instances and for delayed messages that are now due.
        Flux<Boolean> ticks = Flux.interval(interval).onBackpressureDrop().map(tick -> true);
        running.set(Flux.merge(ticks, outbox.wakeUps())
                .takeUntilOther(stopping.asMono())
                .onBackpressureLatest()
                .concatMap(tick -> drain().onErrorResume(this::logAndWait), 1)
                .doFinally(end -> running.set(null))
                .subscribe());
    }

    private Mono<Void> logAndWait(Throwable problem) {
        log.warn("The outbox could not be read, trying again", problem);
        return Mono.delay(interval).then();
    }

    /** Sends all due messages in batches. */
    Mono<Void> drain() {
        // Avoid recursion: under steady load there is always more to send, and each call would keep the previous one in
        // memory.
        return Mono.defer(this::sendBatch).repeat().takeUntil(sent -> sent == 0).then();
    }

    /** Sends one batch and returns the number of processed messages. */
    private Mono<Long> sendBatch() {
        return outbox.recoverExpiredClaims(DEDUPLICATION_WINDOW)
                .doOnNext(lapsed -> {
                    if (lapsed > 0) {
                        log.warn(
                                "{} messages were being sent when the program stopped; staff can send them again",
                                lapsed);
                    }
                })
                .thenMany(outbox.claim(BATCH_SIZE, LEASE).flatMap(this::sendIsolated, BATCH_SIZE))
                .count();
    }

    /** Sends one message and logs errors, so that they do not cancel the rest of the batch. */
    private Mono<Long> sendIsolated(PendingMessage message) {
        return send(message).onErrorResume(problem -> {
            log.warn("Message {} could not be written down while it was sent", message.messageId(), problem);
            return Mono.empty();
        });
    }

    private Mono<Long> send(PendingMessage message) {
        return openRoutes(message)
                .flatMap(open -> tryRoutes(message, open.routes, open.otherwise))
                .flatMap(end -> recordResult(message, end))
                .then(Mono.defer(() -> live.publish(message.resident())))
                .thenReturn(message.messageId());
    }

    /**
     * A message's status after all currently possible attempts.
     *
     * @param templateId the template to retry with; empty if there is no unconfirmed attempt to repeat
     */
    private record SendResult(String status, String problem, Duration after, String templateId) {
        static SendResult of(String status, String problem) {
            return new SendResult(status, problem, Duration.ZERO, "");
        }
    }

    private record OpenRoutes(List<DeliveryRoute> routes, SendResult otherwise) {}

    /** Returns the open routes for a message. After an unconfirmed attempt, returns only that attempt's route. */
    private Mono<OpenRoutes> openRoutes(PendingMessage message) {
        if (!message.templateId().isEmpty()) {
            DeliveryRoute again = new DeliveryRoute(Channel.TEMPLATE, message.templateId());
            return Mono.just(
                    new OpenRoutes(List.of(again), SendResult.of("unconfirmed", "it is not known whether it arrived")));
        }
        List<DeliveryRoute> declared = message.media() == null ? templates.routesFor(message.notice()) : List.of();
        return messageQuota
                .statusOf(message.resident())
                .map(reachable -> new OpenRoutes(
                        reachable.open(declared, message.reserve()), SendResult.of("held", reachable.whyClosed())));
    }

    private Mono<SendResult> tryRoutes(PendingMessage message, List<DeliveryRoute> routes, SendResult otherwise) {
        if (routes.isEmpty()) {
            return Mono.just(otherwise);
        }
        DeliveryRoute route = routes.get(0);
        List<DeliveryRoute> others = routes.subList(1, routes.size());
        return attempts.begin(message, route)
                .flatMap(attempt -> delivery.deliver(message, route).flatMap(outcome -> attempts.end(attempt, outcome)
                        .then(Mono.defer(() -> handleOutcome(message, route, outcome, others, otherwise)))))
                .switchIfEmpty(Mono.defer(() -> tryRoutes(message, others, otherwise)));
    }

    private Mono<SendResult> handleOutcome(
            PendingMessage message,
            DeliveryRoute route,
            Delivery.Outcome outcome,
            List<DeliveryRoute> others,
            SendResult otherwise) {
        String problem = outcome.problem();
        if (outcome instanceof Delivery.Outcome.Retry retry) {
            Duration wait = longer(retry.after(), backoff(message.attempt()));
            return messageQuota
                    .refund(message.resident(), route)
                    .thenReturn(new SendResult("pending", problem, wait, message.templateId()));
        }
        if (outcome instanceof Delivery.Outcome.Unavailable unavailable) {
            SendResult later = new SendResult("pending", problem, unavailable.after(), message.templateId());
            return messageQuota.refund(message.resident(), route).then(tryRoutes(message, others, later));
        }
        if (outcome instanceof Delivery.Outcome.Closed closed) {
            SendResult next = otherwise.status.equals("held") ? SendResult.of("held", problem) : otherwise;
            return messageQuota
                    .markClosed(message.resident(), route, closed.why())
                    .then(tryRoutes(
                            message, closed.why() == MessageQuota.ClosedReason.UNFOLLOWED ? List.of() : others, next));
        }
        if (outcome instanceof Delivery.Outcome.Failed) {
            SendResult next = otherwise.status.equals("held") ? SendResult.of("failed", problem) : otherwise;
            return tryRoutes(message, others, next);
        }
        if (outcome instanceof Delivery.Outcome.Unconfirmed unconfirmed) {
            boolean again = unconfirmed.repeatable() && message.attempt() <= REPEATS;
            return Mono.just(
                    again
                            ? new SendResult("pending", problem, backoff(message.attempt()), route.templateId())
                            : SendResult.of("unconfirmed", problem));
        }
        return Mono.just(SendResult.of("sent", ""));
    }

    private static Duration backoff(int attempt) {
        Duration wait = FIRST_WAIT.multipliedBy(1L << Math.min(attempt - 1, 10));
        return wait.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : wait;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private Mono<Void> recordResult(PendingMessage message, SendResult end) {
        if (!end.problem.isEmpty()) {
            log.warn("Message {} is {}: {}", message.messageId(), end.status, end.problem);
        }
        meters.counter("bandeng.messages.sent", "status", end.status).increment();
        Mono<Void> recorded = outbox.recordStatus(message, end.status, end.problem, end.after, end.templateId);
        boolean soon = end.status.equals("pending") && message.attempt() < ATTEMPTS_BEFORE_HOME_VISIT;
        if (soon || !message.important()) {
            return recorded;
        }
        return recorded.then(
                end.status.equals("sent") ? homeVisitTasks.close(message) : homeVisitTasks.create(message));
    }

    /** Stops after the messages in flight have been sent. */
    @Override
    public void stop(Runnable callback) {
        stopping.tryEmitEmpty();
        Mono.delay(POLL_WHILE_STOPPING)
                .repeat(() -> isRunning())
                .take(LEASE)
                .doFinally(end -> callback.run())
                .subscribe();
    }

    @Override
    public void stop() {
        stopping.tryEmitEmpty();
    }

    @Override
    public boolean isRunning() {
        return running.get() != null;
    }
}
