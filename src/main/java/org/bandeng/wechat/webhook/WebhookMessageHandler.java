package org.bandeng.wechat.webhook;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.OpenId;
import org.bandeng.conversation.UnhandledMessages;
import org.bandeng.conversation.inbound.DeferredProcessing;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.inbound.InboundService;
import org.bandeng.conversation.reply.Reply;
import org.bandeng.notification.MessagingWindow;
import org.bandeng.wechat.AccountEventRepository;
import org.bandeng.wechat.WeChatProperties;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Parses verified webhook bodies and passes them to the conversation or the account events. */
@Component
@Slf4j
class WebhookMessageHandler {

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
}
