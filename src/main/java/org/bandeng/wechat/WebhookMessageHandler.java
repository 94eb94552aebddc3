package org.bandeng.wechat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.ConversationService;
import org.bandeng.conversation.DeferredProcessing;
import org.bandeng.conversation.InboundMessage;
import org.bandeng.conversation.Reply;
import org.bandeng.notification.MessagingWindow;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Parses verified webhook bodies and passes them to the conversation or the account events. */
@Component
@Slf4j
class WebhookMessageHandler {

    /** No call waits for a recovered message, so its reply is pushed. */
    private static final Duration NO_WAIT = Duration.ZERO;

    private final ConversationService conversationService;
    private final AccountEventRepository accountEvents;
    private final DeferredMessages deferredMessages;
    private final WeChatMessageParser parser;
    private final WeChatProperties properties;
    private final Clock clock;

    WebhookMessageHandler(
            ConversationService conversationService,
            AccountEventRepository accountEvents,
            DeferredMessages late,
            WeChatProperties properties,
            Clock clock) {
        this.conversationService = conversationService;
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
     * @return empty if there is nothing to answer
     */
    Mono<Answered> handle(String body, String call, Optional<OpenId> openId) {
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
                                new DeferredMessages.DeferredCall(weChatMessage.key(), body, call))));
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
            return conversationService.storeUnreadable(body).then(Mono.empty());
        }
        InboundMessage message = new InboundMessage(
                sender.get(),
                "",
                WeChatMessageParser.keyOfUnreadable(sender.get(), body),
                Instant.now(clock),
                MessagingWindow.MESSAGE,
                new InboundMessage.Content.Unreadable(body));
        return receive(message, DeferredProcessing.ALREADY_STORED);
    }

    private Mono<Answered> receive(InboundMessage message, DeferredProcessing deferredProcessing) {
        return conversationService
                .receive(message, properties.replyWithin(), deferredProcessing)
                .map(reply -> new Answered(message, reply));
    }

    /** Processes calls that a crashed instance acknowledged with "success" but did not finish. Their replies are pushed. */
    @Scheduled(fixedDelay = 15_000, initialDelay = 5_000)
    Mono<Void> recoverAbandoned() {
        return Mono.defer(() ->
                deferredMessages.claimAbandoned().concatMap(this::reprocess).then());
    }

    private Mono<Void> reprocess(DeferredMessages.DeferredCall left) {
        log.warn("A message that was answered but not done is taken up again");
        return Mono.justOrEmpty(InboundMessageMapper.toInboundMessage(parser.parse(left.body(), left.call())))
                .flatMap(message -> conversationService.receive(message, NO_WAIT, deferredMessages.processingFor(left)))
                .then();
    }
}
