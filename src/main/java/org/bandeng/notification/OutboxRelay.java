package org.bandeng.notification;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.OpenId;
import org.bandeng.community.ResidentId;
import org.bandeng.data.StoreTimeouts;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Sends due messages from the outbox. Urgent messages have a lane of their own, in which no send waits for another. Any number
 * of instances may run it concurrently.
 */
@Component
@Slf4j
public class OutboxRelay implements SmartLifecycle {

    /** Longer than the slowest send, which uploads a picture and retries each call once after a token refresh. */
    private static final Duration LONGEST_STOP = Duration.ofMinutes(4);

    private static final Duration POLL_WHILE_STOPPING = Duration.ofMillis(20);
    private static final int BATCH_SIZE = 8;

    /** A call has five seconds and an ordinary push has not, so in an overload each batch waits so long. */
    private static final Duration GIVING_WAY = Duration.ofSeconds(5);

    private final Outbox outbox;
    private final DeliveryQueue queue;
    private final MessageSender sender;
    private final MessageQuota messageQuota;
    private final NoticeTemplates templates;
    private final Delivery delivery;
    private final InboundLoad load;
    private final StoreTimeouts timeouts;
    private final Duration interval;
    private final AtomicReference<@Nullable Disposable> running = new AtomicReference<>();
    private volatile Sinks.Empty<Void> stopping = Sinks.empty();
    private volatile boolean stopped;

    OutboxRelay(
            Outbox outbox,
            DeliveryQueue queue,
            MessageSender sender,
            MessageQuota messageQuota,
            NoticeTemplates templates,
            Delivery delivery,
            InboundLoad load,
            StoreTimeouts timeouts,
            @Value("${bandeng.job-interval}") Duration interval) {
        this.outbox = outbox;
        this.queue = queue;
        this.sender = sender;
        this.messageQuota = messageQuota;
        this.templates = templates;
        this.delivery = delivery;
        this.load = load;
        this.timeouts = timeouts;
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
        return messageQuota
                .statusOf(recipient)
                .map(quota -> !quota.open(templates.routesFor(notice)).isEmpty());
    }

    /** Shows the typing indicator to a resident whose reply is delayed. */
    public Mono<Void> typing(OpenId resident) {
        return delivery.typing(resident);
    }

    @Override
    public void start() {
        stopping = Sinks.empty();
        stopped = false;
        // Poll for messages from other instances and for delayed messages that are now due.
        Flux<Priority> ticks = Flux.interval(interval).onBackpressureDrop().map(tick -> Priority.URGENT);
        running.set(Flux.merge(ticks, outbox.wakeUps())
                .takeUntilOther(stopping.asMono())
                .publish(signals -> Flux.merge(urgentLane(signals), ordinaryLane(signals)))
                .doFinally(end -> running.set(null))
                .subscribe());
    }

    private Flux<Void> urgentLane(Flux<Priority> signals) {
        return signals.filter(Priority.URGENT::equals)
                .onBackpressureLatest()
                .concatMap(signal -> claimAllUrgent().onErrorResume(this::logAndWait), 1)
                // Ordinary messages may have waited for this one.
                .flatMap(message -> sender.send(message).doOnSuccess(done -> outbox.wake(Priority.NORMAL)));
    }

    private Flux<Void> ordinaryLane(Flux<Priority> signals) {
        return signals.onBackpressureLatest()
                .concatMap(signal -> drain(() -> !stopped).onErrorResume(this::logAndWait), 1);
    }

    private <T> Mono<T> logAndWait(Throwable problem) {
        log.warn("The outbox could not be read, trying again", problem);
        return Mono.delay(interval).then(Mono.empty());
    }

    private Flux<PendingMessage> claimAllUrgent() {
        return recover()
                .then(batchOf(queue.claimUrgent(BATCH_SIZE)))
                .repeat()
                .takeUntil(batch -> batch.size() < BATCH_SIZE)
                .concatMapIterable(batch -> batch, 1);
    }

    /** Sends the due messages that are not urgent, in batches, until none is left or it must not go on. */
    Mono<Void> drain(BooleanSupplier goOn) {
        // Avoid recursion: under steady load there is always more to send, and each call would keep the previous one in
        // memory.
        return recover()
                .thenMany(Mono.defer(this::giveWay)
                        .then(batchOf(queue.claimOrdinary(BATCH_SIZE)))
                        .delayUntil(batch -> Flux.fromIterable(batch).flatMap(sender::send))
                        .repeat(goOn)
                        .takeUntil(List::isEmpty))
                .then();
    }

    /** A stop ends the pause: the port stays open until the relay has stopped, and meanwhile no urgent message is sent. */
    private Mono<Void> giveWay() {
        return load.isOverloaded() ? Mono.delay(GIVING_WAY).then().or(stopping.asMono()) : Mono.empty();
    }

    private Mono<List<PendingMessage>> batchOf(Flux<PendingMessage> claim) {
        return claim.collectList().timeout(timeouts.delivery());
    }

    private Mono<Void> recover() {
        return queue.recoverExpiredClaims()
                .filter(lapsed -> lapsed > 0)
                .doOnNext(lapsed -> log.warn("Sending {} messages was interrupted; staff can send them again", lapsed))
                .then()
                .timeout(timeouts.delivery());
    }

    /** Stops after the messages in flight have been sent. */
    @Override
    public void stop(Runnable callback) {
        stop();
        Mono.delay(POLL_WHILE_STOPPING)
                .repeat(() -> isRunning())
                .take(LONGEST_STOP)
                .doFinally(end -> callback.run())
                .subscribe();
    }

    @Override
    public void stop() {
        stopped = true;
        stopping.tryEmitEmpty();
    }

    @Override
    public boolean isRunning() {
        return running.get() != null;
    }
}
