package org.bandeng.notification;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.live.ChangeFeed;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Sends due messages from the outbox and retries them only when needed. Any number of instances may run it concurrently. */
@Component
public class OutboxRelay implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxRelay.class);

    /** Longer than the slowest send, which uploads a picture and retries each call once after a token refresh. */
    private static final Duration LEASE = Duration.ofMinutes(4);

    private static final Duration POLL_WHILE_STOPPING = Duration.ofMillis(20);
    private static final int AT_ONCE = 8;

    /** About an hour and a half of retries. After that, an important message also gets a home visit task. */
    private static final int TRIES_BEFORE_THE_DOOR = 16;

    /**
     * WeChat drops duplicate template messages for 10 minutes ("模板消息 client_msg_id", WeChat docs). Retries end well before
     * that.
     */
    private static final int REPEATS = 6;

    private static final Duration REPEATABLE = Duration.ofMinutes(8);

    private static final Duration FIRST_WAIT = Duration.ofSeconds(2);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    private final Outbox outbox;
    private final Attempts attempts;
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
            Attempts attempts,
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
    public Mono<Void> tellUnrecorded(OpenId resident, String text) {
        return delivery.deliver(PendingMessage.unrecorded(resident, text), DeliveryRoute.SERVICE)
                .doOnNext(outcome -> LOG.warn("A resident was told without any record: {}", outcome))
                .then();
    }

    /** Returns whether WeChat currently allows the named notification to a recipient. Its delivery can still fail. */
    public Mono<Boolean> canReach(ResidentId recipient, String notice) {
        return messageQuota.of(recipient).map(quota -> !quota.open(templates.waysFor(notice))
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
                .concatMap(tick -> drain().onErrorResume(this::logged), 1)
                .doFinally(end -> running.set(null))
                .subscribe());
    }

    private Mono<Void> logged(Throwable problem) {
        LOG.warn("The outbox could not be read, trying again", problem);
        return Mono.delay(interval).then();
    }

    /** Sends all due messages in batches. */
    Mono<Void> drain() {
        // Avoid recursion: under steady load there is always more to send, and each call would keep the previous one in
        // memory.
        return Mono.defer(this::sendSome).repeat().takeUntil(sent -> sent == 0).then();
    }

    /** Sends one batch and returns the number of processed messages. */
    private Mono<Long> sendSome() {
        return outbox.giveUpLapsed(REPEATABLE)
                .doOnNext(lapsed -> {
                    if (lapsed > 0) {
                        LOG.warn(
                                "{} messages were being sent when the program stopped; staff can send them again",
                                lapsed);
                    }
                })
                .thenMany(outbox.claim(AT_ONCE, LEASE).flatMap(this::sendAlone, AT_ONCE))
                .count();
    }

    /** Sends one message and logs errors, so that they do not cancel the rest of the batch. */
    private Mono<Long> sendAlone(PendingMessage message) {
        return send(message).onErrorResume(problem -> {
            LOG.warn("Message {} could not be written down while it was sent", message.messageId(), problem);
            return Mono.empty();
        });
    }

    private Mono<Long> send(PendingMessage message) {
        return ways(message)
                .flatMap(open -> tryWays(message, open.ways, open.otherwise))
                .flatMap(end -> conclude(message, end))
                .then(Mono.defer(() -> live.changed(message.resident())))
                .thenReturn(message.messageId());
    }

    /**
     * A message's status after all currently possible attempts.
     *
     * @param templateId the template to retry with; empty if there is no unconfirmed attempt to repeat
     */
    private record Standing(String status, String problem, Duration after, String templateId) {
        static Standing of(String status, String problem) {
            return new Standing(status, problem, Duration.ZERO, "");
        }
    }

    private record Open(List<DeliveryRoute> ways, Standing otherwise) {}

    /** Returns the open routes for a message. After an unconfirmed attempt, returns only that attempt's route. */
    private Mono<Open> ways(PendingMessage message) {
        if (!message.templateId().isEmpty()) {
            DeliveryRoute again = new DeliveryRoute(Channel.TEMPLATE, message.templateId());
            return Mono.just(
                    new Open(List.of(again), Standing.of("unconfirmed", "it is not known whether it arrived")));
        }
        List<DeliveryRoute> declared = message.media() == null ? templates.waysFor(message.notice()) : List.of();
        return messageQuota
                .of(message.resident())
                .map(reachable -> new Open(
                        reachable.open(declared, message.reserve()), Standing.of("held", reachable.whyClosed())));
    }

    private Mono<Standing> tryWays(PendingMessage message, List<DeliveryRoute> ways, Standing otherwise) {
        if (ways.isEmpty()) {
            return Mono.just(otherwise);
        }
        DeliveryRoute route = ways.get(0);
        List<DeliveryRoute> others = ways.subList(1, ways.size());
        return attempts.begin(message, route)
                .flatMap(attempt -> delivery.deliver(message, route).flatMap(outcome -> attempts.end(attempt, outcome)
                        .then(Mono.defer(() -> after(message, route, outcome, others, otherwise)))))
                .switchIfEmpty(Mono.defer(() -> tryWays(message, others, otherwise)));
    }

    private Mono<Standing> after(
            PendingMessage message,
            DeliveryRoute route,
            Delivery.Outcome outcome,
            List<DeliveryRoute> others,
            Standing otherwise) {
        String problem = outcome.problem();
        if (outcome instanceof Delivery.Outcome.Retry retry) {
            Duration wait = longer(retry.after(), backoff(message.attempt()));
            return messageQuota
                    .giveBack(message.resident(), route)
                    .thenReturn(new Standing("pending", problem, wait, message.templateId()));
        }
        if (outcome instanceof Delivery.Outcome.Unavailable unavailable) {
            Standing later = new Standing("pending", problem, unavailable.after(), message.templateId());
            return messageQuota.giveBack(message.resident(), route).then(tryWays(message, others, later));
        }
        if (outcome instanceof Delivery.Outcome.Closed closed) {
            Standing next = otherwise.status.equals("held") ? Standing.of("held", problem) : otherwise;
            return messageQuota
                    .closed(message.resident(), route, closed.why())
                    .then(tryWays(message, closed.why() == MessageQuota.Closed.UNFOLLOWED ? List.of() : others, next));
        }
        if (outcome instanceof Delivery.Outcome.Failed) {
            Standing next = otherwise.status.equals("held") ? Standing.of("failed", problem) : otherwise;
            return tryWays(message, others, next);
        }
        if (outcome instanceof Delivery.Outcome.Unconfirmed unconfirmed) {
            boolean again = unconfirmed.repeatable() && message.attempt() <= REPEATS;
            return Mono.just(
                    again
                            ? new Standing("pending", problem, backoff(message.attempt()), route.templateId())
                            : Standing.of("unconfirmed", problem));
        }
        return Mono.just(Standing.of("sent", ""));
    }

    private static Duration backoff(int attempt) {
        Duration wait = FIRST_WAIT.multipliedBy(1L << Math.min(attempt - 1, 10));
        return wait.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : wait;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private Mono<Void> conclude(PendingMessage message, Standing end) {
        if (!end.problem.isEmpty()) {
            LOG.warn("Message {} is {}: {}", message.messageId(), end.status, end.problem);
        }
        meters.counter("bandeng.messages.sent", "status", end.status).increment();
        Mono<Void> recorded = outbox.record(message, end.status, end.problem, end.after, end.templateId);
        boolean soon = end.status.equals("pending") && message.attempt() < TRIES_BEFORE_THE_DOOR;
        if (soon || !message.important()) {
            return recorded;
        }
        return recorded.then(
                end.status.equals("sent") ? homeVisitTasks.noLongerNeeded(message) : homeVisitTasks.needed(message));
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
