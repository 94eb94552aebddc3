package org.bandeng.conversation;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.InboundMessage.Content;
import org.bandeng.conversation.command.ChatCommandHandler;
import org.bandeng.dialog.Input;
import org.bandeng.notification.Attempts;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.Outbox;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Handles subscriptions, QR code scans, unsubscriptions, consents and delivery reports. */
@Component
class SubscriptionEventHandler {

    private final DialogRunner dialogs;
    private final ResidentRepository residents;
    private final MessageQuota messageQuota;
    private final Attempts attempts;
    private final Outbox outbox;
    private final ConversationProperties properties;
    private final ChatCommandHandler chatCommandHandler;
    private final Clock clock;

    SubscriptionEventHandler(
            DialogRunner dialogs,
            ResidentRepository residents,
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

    /** Handles a supported event. Returns empty for any other content. */
    Mono<TurnResult> handle(MessageContext context) {
        Content content = context.content();
        if (content instanceof Content.Subscribed subscribed) {
            return subscribed.scene().isEmpty()
                    ? dialogs.on("subscribe", context)
                    : scanned(context, subscribed.scene(), "subscribe");
        }
        if (content instanceof Content.Scanned scan) {
            return scanned(context, scan.scene(), "scanned");
        }
        if (content instanceof Content.Unsubscribed) {
            return leaves(context, Instant.now(clock).plus(properties.eraseAfterUnfollow()));
        }
        if (content instanceof Content.ConsentWithdrawn) {
            return leaves(context, Instant.now(clock));
        }
        if (content instanceof Content.TemplateChoices choices) {
            return Flux.fromIterable(choices.choices())
                    .concatMap(
                            each -> messageQuota.consented(context.resident().id(), each.templateId(), each.accepted()))
                    .then(outbox.releaseHeld(context.resident().id()))
                    .thenReturn(TurnResult.silent(context.before()));
        }
        if (content instanceof Content.DeliveryReports reports) {
            return Flux.fromIterable(reports.reports())
                    .concatMap(each -> attempts.reported(
                            context.resident().id(), each.platformId(), each.problem(), each.refused()))
                    .then(Mono.just(TurnResult.silent(context.before())));
        }
        return content instanceof Content.Silent || content instanceof Content.Unreadable
                ? Mono.just(TurnResult.silent(context.before()))
                : Mono.empty();
    }

    /** Handles a scan. A place's QR code sets the resident's home, so that they are not asked for it again. */
    private Mono<TurnResult> scanned(MessageContext context, String scene, String event) {
        Optional<Place> place = placeOf(scene, context);
        if (place.isEmpty()) {
            return chatCommandHandler
                    .scanned(context, scene)
                    .map(ChatCommandHandler.Handled::result)
                    .switchIfEmpty(Mono.defer(() -> dialogs.on(event, context)));
        }
        boolean sameHome = place.get().id().equals(context.resident().home());
        String room = sameHome ? context.resident().homeRoom() : "";
        return residents
                .livesAt(context.resident().id(), place.get().id(), room)
                .then(Mono.defer(() -> dialogs.take(
                        context,
                        Input.Event.of(event, Map.of("home", place.get().fullName())))));
    }

    private static Optional<Place> placeOf(String scene, MessageContext context) {
        return PlaceId.ofScene(scene).flatMap(id -> context.directory().place(id));
    }

    private Mono<TurnResult> leaves(MessageContext context, Instant eraseFrom) {
        return residents
                .unfollowed(context.resident().id())
                .then(residents.eraseFrom(context.resident().id(), eraseFrom))
                .thenReturn(TurnResult.silent(StoredConversation.EMPTY));
    }
}
