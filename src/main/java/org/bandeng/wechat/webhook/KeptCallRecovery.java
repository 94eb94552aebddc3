package org.bandeng.wechat.webhook;

import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.conversation.UnhandledMessages;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.InboundService;
import org.bandeng.data.DueJob;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Processes the calls that were answered but not done, and has their replies pushed. */
@Component
@Slf4j
class KeptCallRecovery {

    /** A message that fails so often while the database answers is handed to staff. */
    private static final int MAX_ATTEMPTS = 10;

    /** Half of the connection pool, so that new messages still get through. */
    private static final int SENDERS_AT_ONCE = 8;

    /** The spool is listed again so often, because a call that was kept meanwhile may be urgent. */
    private static final Duration ROUND = Duration.ofSeconds(10);

    /** The failed attempts by message key. */
    private final Map<String, Integer> failures = new ConcurrentHashMap<>();

    private volatile boolean closing;

    private final InboundService inbound;
    private final UnhandledMessages unhandled;
    private final DeferredMessages deferredMessages;
    private final WeChatMessageParser parser;

    KeptCallRecovery(
            InboundService inbound, UnhandledMessages unhandled, DeferredMessages deferredMessages, Clock clock) {
        this.inbound = inbound;
        this.unhandled = unhandled;
        this.deferredMessages = deferredMessages;
        this.parser = new WeChatMessageParser(clock);
    }

    /** Processes calls that a crashed instance acknowledged with "success" but did not finish. They are few and late, so they do not give way. */
    @Scheduled(fixedDelay = 15_000, initialDelay = 5_000)
    Mono<Void> recoverAbandoned() {
        return bySender(Flux.defer(deferredMessages::claimAbandoned))
                .flatMap(senders -> recover(Flux.fromIterable(senders)))
                .then();
    }

    /** Processes the calls that waited on disk for the database, or for the load to ease. */
    @DueJob
    Mono<Void> recoverSpooled() {
        return bySender(Flux.defer(deferredMessages::spooled))
                .flatMap(senders -> recover(givingWay(senders).take(ROUND)).map(taken -> taken < senders.size()))
                .repeat(() -> !closing)
                .takeWhile(more -> more)
                .then();
    }

    /** The port is closed while the program stops, so the kept calls wait for the next start. */
    @EventListener(ContextClosedEvent.class)
    void close() {
        closing = true;
    }

    /** Senders in danger come first. Reading thousands of calls takes seconds, so it leaves the database's event loop. */
    private Mono<List<List<Kept>>> bySender(Flux<DeferredMessages.DeferredCall> calls) {
        return calls.publishOn(Schedulers.boundedElastic())
                .concatMap(this::parseKept)
                .sort(Comparator.comparing(kept -> kept.message.sentAt()))
                .collect(Collectors.groupingBy(kept -> kept.message.openId(), LinkedHashMap::new, Collectors.toList()))
                .flatMapIterable(Map::values)
                .collectSortedList(
                        Comparator.comparing(ofSender -> ofSender.stream().noneMatch(Kept::urgent)));
    }

    private Flux<List<Kept>> givingWay(List<List<Kept>> senders) {
        return Flux.fromIterable(senders)
                .concatMap(ofSender ->
                        inbound.giveWay(ofSender.get(0).message.openId()).thenReturn(ofSender));
    }

    /** Keeps each sender's order, so a message that fails holds up its sender's later ones. Returns the number of senders. */
    private Mono<Long> recover(Flux<List<Kept>> senders) {
        return senders.takeWhile(ofSender -> !closing)
                .flatMap(
                        ofSender -> Flux.fromIterable(ofSender)
                                .concatMap(kept -> reprocess(kept, ofSender))
                                .doOnError(
                                        InboundService::isFailure,
                                        problem -> log.warn("A kept message failed again and stays kept", problem))
                                .onErrorComplete()
                                .then(Mono.just(ofSender)),
                        SENDERS_AT_ONCE)
                .count()
                .doOnNext(count -> {
                    if (count > 0) {
                        log.warn("The kept messages of {} residents were taken up again", count);
                    }
                });
    }

    private record Kept(String key, InboundMessage message, boolean urgent) {}

    private Mono<Kept> parseKept(DeferredMessages.DeferredCall call) {
        return Mono.fromCallable(() -> parser.parse(call.body(), call.call()))
                .flatMap(parsed -> Mono.justOrEmpty(InboundMessageMapper.toInboundMessage(parsed)))
                .map(message -> new Kept(call.key(), message, inbound.overtakes(message)))
                .onErrorResume(
                        MessageXml.UnreadableException.class,
                        unreadable -> unhandled
                                .storeUnreadable(call.body())
                                .then(deferredMessages.delete(call.key()))
                                .then(Mono.empty()));
    }

    private Mono<Void> reprocess(Kept kept, List<Kept> ofSender) {
        List<InboundMessage> behind = ofSender.stream()
                .skip(ofSender.indexOf(kept) + 1L)
                .map(Kept::message)
                .toList();
        return inbound.resume(kept.message, behind)
                .onErrorResume(
                        InboundService::isFailure,
                        problem -> failures.merge(kept.key, 1, Integer::sum) < MAX_ATTEMPTS
                                ? Mono.error(problem)
                                : inbound.giveUp(kept.message))
                .then(Mono.fromRunnable(() -> failures.remove(kept.key)))
                .then(deferredMessages.delete(kept.key));
    }
}
