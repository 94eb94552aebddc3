package org.bandeng.wechat.webhook;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.UnhandledMessages;
import org.bandeng.conversation.inbound.DeferredProcessing;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.InboundService;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.data.DueJob;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.wechat.AccountEventRepository;
import org.bandeng.wechat.WeChatProperties;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Parses verified webhook bodies and passes them to the conversation or the account events. */
@Component
@Slf4j
class WebhookMessageHandler {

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
    private final AccountEventRepository accountEvents;
    private final DeferredMessages deferredMessages;
    private final WeChatMessageParser parser;
    private final WeChatProperties properties;
    private final Clock clock;

    WebhookMessageHandler(
            InboundService inbound,
            UnhandledMessages unhandled,
            AccountEventRepository accountEvents,
            DeferredMessages late,
            WeChatProperties properties,
            Clock clock) {
        this.inbound = inbound;
        this.unhandled = unhandled;
        this.accountEvents = accountEvents;
        this.deferredMessages = late;
        this.parser = new WeChatMessageParser(clock);
        this.properties = properties;
        this.clock = clock;
    }

    /** An inbound message and its reply. */
    record Answered(InboundMessage incoming, Reply reply) {}

    /**
     * Handles a webhook body.
     *
     * @param call distinguishes calls whose bodies have no timestamp
     * @param openId the sender according to the call's URL
     * @param spent how much of the time for the reply the call has already used
     * @return empty if there is nothing to answer
     */
    Mono<Answered> handle(String body, String call, Optional<OpenId> openId, Duration spent) {
        WeChatMessage weChatMessage;
        try {
            weChatMessage = parser.parse(body, call);
            if (openId.isPresent() && !isAbout(openId.get(), weChatMessage)) {
                throw new MessageXml.UnreadableException("is from somebody else than the call says");
            }
        } catch (MessageXml.UnreadableException e) {
            log.warn("A signed message was kept unread", e);
            return unreadable(body, openId);
        }
        Mono<Void> told = Mono.justOrEmpty(InboundMessageMapper.toAccountEvent(weChatMessage))
                .flatMap(event -> accountEvents.store(weChatMessage.key(), event));
        return told.then(Mono.justOrEmpty(InboundMessageMapper.toInboundMessage(weChatMessage)))
                .flatMap(message -> receive(
                        message,
                        deferredMessages.processingFor(
                                new DeferredMessages.DeferredCall(weChatMessage.key(), body, call)),
                        spent));
    }

    /** Events about somebody's consent come from the platform itself. */
    private static boolean isAbout(OpenId openId, WeChatMessage weChatMessage) {
        return openId.equals(weChatMessage.fromUserName())
                || (weChatMessage.body() instanceof WeChatMessage.UserAuthorization authorization
                        && openId.equals(authorization.openId()));
    }

    private Mono<Answered> unreadable(String body, Optional<OpenId> openId) {
        Optional<OpenId> sender = openId.or(() -> WeChatMessageParser.probableSender(body));
        if (sender.isEmpty()) {
            return unhandled.storeUnreadable(body).then(Mono.empty());
        }
        InboundMessage message = new InboundMessage(
                sender.get(),
                "",
                WeChatMessageParser.keyOfUnreadable(sender.get(), body),
                Instant.now(clock),
                MessagingWindow.MESSAGE,
                new InboundMessage.Content.Unreadable(body));
        return receive(message, DeferredProcessing.NONE, Duration.ZERO);
    }

    private Mono<Answered> receive(InboundMessage message, DeferredProcessing deferredProcessing, Duration spent) {
        Duration left = properties.replyWithin().minus(spent);
        return inbound.receive(message, left.isNegative() ? Duration.ZERO : left, deferredProcessing)
                .map(reply -> new Answered(message, reply));
    }

    /** Processes calls that a crashed instance acknowledged with "success" but did not finish. Their replies are pushed. */
    @Scheduled(fixedDelay = 15_000, initialDelay = 5_000)
    Mono<Void> recoverAbandoned() {
        return bySender(Flux.defer(deferredMessages::claimAbandoned))
                .flatMap(senders -> recover(givingWay(senders)))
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
                .collect(Collectors.groupingBy(kept -> kept.message.openId(), LinkedHashMap::new, Collectors.toList()))
                .flatMapIterable(Map::values)
                .collectSortedList(
                        Comparator.comparing(ofSender -> ofSender.stream().noneMatch(Kept::urgent)));
    }

    private Flux<List<Kept>> givingWay(List<List<Kept>> senders) {
        return Flux.fromIterable(senders)
                .concatMap(ofSender ->
                        inbound.giveWay(ofSender.get(0).message.openId()).thenReturn(ofSender))
                .takeWhile(ofSender -> !closing);
    }

    /** Keeps each sender's order, so a message that fails holds up its sender's later ones. Returns the number of senders. */
    private Mono<Long> recover(Flux<List<Kept>> senders) {
        return senders.flatMap(
                        ofSender -> Flux.fromIterable(ofSender)
                                .concatMap(this::reprocess)
                                .onErrorResume(problem -> {
                                    log.warn("A kept message failed again and stays kept", problem);
                                    return Mono.empty();
                                })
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
                .onErrorResume(MessageXml.UnreadableException.class, unreadable -> unhandled
                        .storeUnreadable(call.body())
                        .then(deferredMessages.delete(call.key()))
                        .then(Mono.empty()));
    }

    private Mono<Void> reprocess(Kept kept) {
        return inbound.resume(kept.message)
                .onErrorResume(problem -> failures.merge(kept.key, 1, Integer::sum) < MAX_ATTEMPTS
                        ? Mono.error(problem)
                        : inbound.giveUp(kept.message))
                .then(Mono.fromRunnable(() -> failures.remove(kept.key)))
                .then(deferredMessages.delete(kept.key));
    }
}
