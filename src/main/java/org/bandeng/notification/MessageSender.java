package org.bandeng.notification;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.ChangeFeed;
import org.bandeng.data.StoreTimeouts;
import org.bandeng.notification.Delivery.Outcome;
import org.bandeng.notification.HeldSummaries.Summary;
import org.bandeng.notification.RouteSelector.OpenRoutes;
import org.bandeng.notification.SendResult.Status;
import org.bandeng.notification.staff.StaffMessages;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Sends one claimed message: tries its routes in order and stores the result. */
@Component
@RequiredArgsConstructor
@Slf4j
class MessageSender {

    /** WeChat's answer exists only in memory until it is stored, so it is kept through an outage of the database. */
    private static final Retry UNTIL_STORE_IS_BACK = Retry.fixedDelay(300, Duration.ofSeconds(1));

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    private final DeliveryQueue queue;
    private final DeliveryAttemptRepository attempts;
    private final RouteSelector routes;
    private final AlarmReserve alarmReserve;
    private final HeldSummaries summaries;
    private final NoticeSource texts;
    private final MessageQuota messageQuota;
    private final HomeVisitTasks homeVisitTasks;
    private final NumberedMenus numberedMenus;
    private final LateMessages lateMessages;
    private final Promises promises;
    private final StaffMessages staffMessages;
    private final AccountChannels account;
    private final Delivery delivery;
    private final ChangeFeed live;
    private final MeterRegistry meters;
    private final StoreTimeouts timeouts;
    private final Clock clock;

    /** Never fails. If the database is lost, the lease ends and the message is recovered. */
    Mono<Void> send(PendingMessage message) {
        return Mono.defer(() -> lateMessages
                        .check(message)
                        .filterWhen(this::keepsItsTurn)
                        .map(promises::withLimit)
                        .flatMap(staffMessages::withLink)
                        .timeout(timeouts.delivery()))
                .flatMap(this::tryAllRoutes)
                .flatMap(result ->
                        needsUrgentCall(message, result) ? sendUrgentCall(message, result) : Mono.just(result))
                .flatMap(result -> store(message, result).timeout(timeouts.delivery()))
                .then(Mono.defer(() -> live.publish(message.resident())))
                .doOnError(problem -> log.warn("Sending message {} was interrupted", message.messageId(), problem))
                .onErrorComplete();
    }

    /** The held follow-ups of one alarm must not take the messages that another needs, so they go into the summary. */
    private Mono<Boolean> keepsItsTurn(PendingMessage message) {
        boolean released = message.urgent()
                && message.waited()
                && message.attempt() == 1
                && !AlarmReserve.isDoubt(message.notice());
        return (released ? alarmReserve.appliesTo(message).defaultIfEmpty(false) : Mono.just(false))
                .flatMap(followUp -> followUp ? queue.makeOrdinary(message).thenReturn(false) : Mono.just(true));
    }

    private Mono<SendResult> tryAllRoutes(PendingMessage message) {
        return routes.select(message)
                .flatMap(open -> staffMessages
                        .routesFor(message, open.routes())
                        .map(all -> new OpenRoutes(all, open.otherwise())))
                .timeout(timeouts.delivery())
                .flatMap(open -> needsNumbers(message, open) ? tryAsText(message, open) : tryRoutes(message, open));
    }

    private boolean needsNumbers(PendingMessage message, OpenRoutes open) {
        return !message.choices().isEmpty()
                && !account.offersChoicesToTap()
                && open.routes().indexOf(DeliveryRoute.SERVICE) == 0;
    }

    private Mono<SendResult> tryAsText(PendingMessage menu, OpenRoutes open) {
        return numberedMenus.toText(menu).timeout(timeouts.delivery()).flatMap(text -> tryRoutes(text, open));
    }

    private Mono<SendResult> tryRoutes(PendingMessage message, OpenRoutes open) {
        if (open.routes().isEmpty()) {
            return Mono.just(open.otherwise());
        }
        return attempt(message, open.routes().get(0))
                .flatMap(outcome -> next(message, open, outcome))
                .switchIfEmpty(Mono.defer(() -> tryRoutes(message, open.withoutFirst(open.otherwise()))));
    }

    /** Makes and records one attempt; empty if the route's quota is used up. */
    private Mono<Outcome> attempt(PendingMessage message, DeliveryRoute route) {
        return (route.equals(DeliveryRoute.SERVICE) ? alarmReserve.appliesTo(message) : Mono.<Boolean>empty())
                .singleOptional()
                .zipWhen(scarce -> scarce.map(leavesLast -> leavesLast ? sparing(message) : alarming(message))
                        .orElseGet(() -> Mono.just(Summary.only(message))))
                .timeout(timeouts.delivery())
                .flatMap(prepared ->
                        attempt(prepared.getT2(), route, prepared.getT1().orElse(false)));
    }

    private Mono<Outcome> attempt(Summary summary, DeliveryRoute route, boolean leavesLast) {
        PendingMessage message = summary.message();
        return attempts.begin(message, route, leavesLast)
                .timeout(timeouts.delivery())
                .flatMap(attempt -> Mono.firstWithSignal(
                                route.equals(DeliveryRoute.WECOM)
                                        ? staffMessages.deliver(message)
                                        : delivery.deliver(message, route),
                                keepLease(message))
                        .delayUntil(outcome -> attempts.end(attempt, outcome)
                                .then(outcome instanceof Outcome.Sent ? summaries.markSent(summary) : Mono.empty())
                                .timeout(timeouts.delivery())
                                .retryWhen(UNTIL_STORE_IS_BACK))
                        .delayUntil(
                                outcome -> correctQuota(message, route, outcome).timeout(timeouts.delivery())));
    }

    /** Joins what has waited. The last message before the reserve asks for a word, which renews the quota. */
    private Mono<Summary> sparing(PendingMessage message) {
        return messageQuota
                .hasExactly(1, message.resident())
                .filter(last -> !last)
                .flatMap(any -> summaries.startingWith(message))
                .zipWhen(
                        summary -> messageQuota.hasExactly(2, message.resident()),
                        (summary, asks) -> asks ? summary.withMessage(askingForAWord(summary.message())) : summary);
    }

    /** An alarm's true address, or the next alarm, may follow, so one that leaves no message for them asks for a word too. */
    private Mono<Summary> alarming(PendingMessage alarm) {
        return Flux.just(1, 2)
                .concatMap(left -> messageQuota.hasExactly(left, alarm.resident()))
                .reduce(Boolean::logicalOr)
                .map(asks -> Summary.only(asks ? askingForAWord(alarm) : alarm));
    }

    private PendingMessage askingForAWord(PendingMessage message) {
        return message.withText(message.text() + "\n" + texts.notices().render("held-from-now", Map.of()));
    }

    /** Renews the lease until it is cancelled. */
    private Mono<Outcome> keepLease(PendingMessage message) {
        return Flux.interval(DeliveryQueue.LEASE.dividedBy(3))
                .onBackpressureDrop()
                .concatMap(tick -> queue.renewLease(message).onErrorComplete())
                .then(Mono.never());
    }

    private Mono<Boolean> correctQuota(PendingMessage message, DeliveryRoute route, Outcome outcome) {
        if (outcome instanceof Outcome.Closed closed) {
            return messageQuota.markClosed(message.resident(), route, closed.why());
        }
        // Our count must not stop the repeat of an urgent message. WeChat's own count limits the duplicates.
        boolean refunded = outcome instanceof Outcome.Unconfirmed
                ? message.urgent()
                : !(outcome instanceof Outcome.Sent || outcome instanceof Outcome.InReview);
        return refunded ? messageQuota.refund(message.resident(), route) : Mono.empty();
    }

    private Mono<SendResult> next(PendingMessage message, OpenRoutes open, Outcome outcome) {
        String problem = outcome.problem();
        if (outcome instanceof Outcome.Retry retry) {
            Duration wait = RetryPolicy.backoff(message, retry.after());
            return retryLater(message, open, SendResult.pending(problem, wait, message.templateId()));
        }
        if (outcome instanceof Outcome.Unavailable unavailable) {
            Duration wait = RetryPolicy.pause(message, unavailable.after());
            return tryRoutes(message, open.withoutFirst(SendResult.pending(problem, wait, message.templateId())));
        }
        if (outcome instanceof Outcome.Closed closed) {
            SendResult held = open.otherwise().refine(Status.HELD, problem);
            return closed.why() == MessageQuota.ClosedReason.UNFOLLOWED
                            && open.routes().indexOf(DeliveryRoute.WECOM) <= 0
                    ? Mono.just(held)
                    : tryRoutes(message, open.withoutFirst(held));
        }
        if (outcome instanceof Outcome.Failed) {
            // A template that does not fit is no reason to give up what staff have written.
            boolean waits = message.isStaffReply() && isTemplate(open.routes().get(0));
            return tryRoutes(
                    message, open.withoutFirst(open.otherwise().refine(waits ? Status.HELD : Status.FAILED, problem)));
        }
        if (outcome instanceof Outcome.MenuRefused) {
            return tryAsText(message, open);
        }
        return outcome instanceof Outcome.Sent
                ? Mono.just(afterSuccess(message, open.routes().get(0)))
                : afterUncertain(message, open, outcome);
    }

    /** A template has no room for a reply's words. They follow if they are important, or if no link leads to them. */
    private static SendResult afterSuccess(PendingMessage message, DeliveryRoute route) {
        return message.isStaffReply()
                        && isTemplate(route)
                        && (message.important() || !message.facts().containsKey("page"))
                ? SendResult.of(
                        Status.HELD, "a template message has announced it, and its words wait for the next contact")
                : SendResult.of(Status.SENT, "");
    }

    private static boolean isTemplate(DeliveryRoute route) {
        return !route.templateId().isEmpty();
    }

    private Mono<SendResult> afterUncertain(PendingMessage message, OpenRoutes open, Outcome outcome) {
        if (outcome instanceof Outcome.Unconfirmed lost && RetryPolicy.repeats(message, lost.repeatable())) {
            Duration wait = RetryPolicy.backoff(message, Duration.ZERO);
            String template = open.routes().get(0).templateId();
            return retryLater(message, open, SendResult.pending(lost.problem(), wait, template));
        }
        SendResult unconfirmed = SendResult.of(Status.UNCONFIRMED, outcome.problem());
        return message.urgent() ? tryRoutes(message, open.withoutFirst(unconfirmed)) : Mono.just(unconfirmed);
    }

    /** The best route gets a second chance. If it fails again, an urgent message takes any other. */
    private Mono<SendResult> retryLater(PendingMessage message, OpenRoutes open, SendResult later) {
        return message.urgent() && message.attempt() > 1
                ? tryRoutes(message, open.withoutFirst(later))
                : Mono.just(later);
    }

    private boolean needsUrgentCall(PendingMessage message, SendResult result) {
        boolean stuck = result.status() == Status.HELD || (result.status() == Status.PENDING && message.attempt() > 1);
        return message.urgent() && stuck && routes.lacksTemplate(message);
    }

    /** Asks the recipient by template to write to us. That opens a window, in which the message itself follows. */
    private Mono<SendResult> sendUrgentCall(PendingMessage message, SendResult result) {
        return tryAllRoutes(message.asNotice(NoticeTemplates.URGENT, StaffMessages.directionsIn(message))
                        .withFact("time", LocalDateTime.now(clock).format(TIME)))
                .map(call -> call.status() == Status.SENT
                        ? result.refine(Status.HELD, "a template message has asked the recipient to write to us")
                        : result);
    }

    private Mono<Void> store(PendingMessage message, SendResult result) {
        String status = result.status().name().toLowerCase(Locale.ROOT);
        boolean expected =
                result.status() == Status.HELD && (message.unasked() || (account.onlyReplies() && !message.urgent()));
        if (!result.problem().isEmpty() && !expected) {
            log.warn("Message {} is {}: {}", message.messageId(), status, result.problem());
        }
        meters.counter("bandeng.messages.sent", "status", status).increment();
        Mono<Void> recorded = queue.recordResult(message, result);
        boolean soon = result.status() == Status.PENDING && !RetryPolicy.isLate(message, result.after());
        if (soon || !message.important()) {
            return recorded;
        }
        return recorded.then(
                result.status() == Status.SENT ? homeVisitTasks.close(message) : homeVisitTasks.create(message));
    }
}
