package org.bandeng.conversation;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Residents;
import org.bandeng.conversation.InboundMessage.Content;
import org.bandeng.dialog.Input;
import org.bandeng.notification.Attempts;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.Outbox;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Takes what residents do without a word: they follow, scan a code, leave, choose what may be sent to them. */
@Component
class SubscriptionEventHandler {

    private final DialogRunner dialogs;
    private final Residents residents;
    private final MessageQuota messageQuota;
    private final Attempts attempts;
    private final Outbox outbox;
    private final ConversationProperties properties;
    private final ChatCommandHandler chatCommandHandler;
    private final Clock clock;

    SubscriptionEventHandler(
            DialogRunner dialogs,
            Residents residents,
            MessageQuota messageQuota,
            Attempts attempts,
            Outbox outbox,
            ConversationProperties properties,
            ChatCommandHandler chatCommandHandler,
            Clock clock) {
        this.dialogs = dialogs;
        this.residents = residents;
        this.messageQuota = messageQuota;
        this.attempts = attempts;
        this.outbox = outbox;
        this.properties = properties;
        this.chatCommandHandler = chatCommandHandler;
        this.clock = clock;
    }

    /** Answers what it knows; empty for anything else. */
    Mono<MessageContext.TurnResult> handle(MessageContext messageContext) {
        Content content = messageContext.content();
        if (content instanceof Content.Subscribed subscribed) {
            return subscribed.scene().isEmpty()
                    ? dialogs.on("subscribe", messageContext)
                    : scanned(messageContext, subscribed.scene(), "subscribe");
        }
        if (content instanceof Content.Scanned scan) {
            return scanned(messageContext, scan.scene(), "scanned");
        }
        if (content instanceof Content.Unsubscribed) {
            return leaves(messageContext, Instant.now(clock).plus(properties.eraseAfterUnfollow()));
        }
        if (content instanceof Content.ConsentWithdrawn) {
            return leaves(messageContext, Instant.now(clock));
        }
        if (content instanceof Content.TemplateChoices choices) {
            return Flux.fromIterable(choices.choices())
                    .concatMap(each ->
                            messageQuota.consented(messageContext.resident().id(), each.templateId(), each.accepted()))
                    .then(outbox.releaseHeld(messageContext.resident().id()))
                    .thenReturn(MessageContext.TurnResult.silent(messageContext.before()));
        }
        if (content instanceof Content.DeliveryReports reports) {
            return Flux.fromIterable(reports.reports())
                    .concatMap(each -> attempts.reported(
                            messageContext.resident().id(), each.platformId(), each.problem(), each.refused()))
                    .then(Mono.just(MessageContext.TurnResult.silent(messageContext.before())));
        }
        return content instanceof Content.Silent || content instanceof Content.Unreadable
                ? Mono.just(MessageContext.TurnResult.silent(messageContext.before()))
                : Mono.empty();
    }

    /** Whoever scans the code at their door lives there, and is not asked where any more. */
    private Mono<MessageContext.TurnResult> scanned(MessageContext messageContext, String scene, String event) {
        Optional<Place> place = placeOf(scene, messageContext);
        if (place.isEmpty()) {
            return chatCommandHandler
                    .scanned(messageContext, scene)
                    .map(ChatCommandHandler.Handled::result)
                    .switchIfEmpty(Mono.defer(() -> dialogs.on(event, messageContext)));
        }
        boolean sameHome = place.get().id().equals(messageContext.resident().home());
        String room = sameHome ? messageContext.resident().homeRoom() : "";
        return residents
                .livesAt(messageContext.resident().id(), place.get().id(), room)
                .then(Mono.defer(() -> dialogs.take(
                        messageContext,
                        Input.Event.of(event, Map.of("home", place.get().fullName())))));
    }

    private static Optional<Place> placeOf(String scene, MessageContext messageContext) {
        return PlaceId.ofScene(scene).flatMap(id -> messageContext.directory().place(id));
    }

    private Mono<MessageContext.TurnResult> leaves(MessageContext messageContext, Instant eraseFrom) {
        return residents
                .unfollowed(messageContext.resident().id())
                .then(residents.eraseFrom(messageContext.resident().id(), eraseFrom))
                .thenReturn(MessageContext.TurnResult.silent(StoredConversation.EMPTY));
    }
}
