package org.bandeng.conversation;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.command.FeatureHandlers;
import org.bandeng.conversation.inbound.InboundMessage.Content;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.Input;
import org.bandeng.notification.DeliveryAttemptRepository;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.Outbox;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Handles subscriptions, QR code scans, unsubscriptions, consents and delivery reports. */
@Component
@RequiredArgsConstructor
class SubscriptionEventHandler {

    private final DialogRunner dialogs;
    private final ResidentRepository residents;
    private final MessageQuota messageQuota;
    private final DeliveryAttemptRepository attempts;
    private final Outbox outbox;
    private final ConversationProperties properties;
    private final FeatureHandlers features;
    private final Clock clock;

    /** Handles a supported event. Returns empty for any other content. */
    Mono<TurnResult> handle(MessageContext context) {
        Content content = context.content();
        if (content instanceof Content.Subscribed subscribed) {
            return messageQuota
                    .clearRefusals(context.resident().id())
                    .then(Mono.defer(() -> subscribed.scene().isEmpty()
                            ? dialogs.runEvent("subscribe", context)
                            : handleScan(context, subscribed.scene(), "subscribe")));
        }
        if (content instanceof Content.Scanned scan) {
            return handleScan(context, scan.scene(), "scanned");
        }
        if (content instanceof Content.Unsubscribed) {
            return unsubscribe(context);
        }
        if (content instanceof Content.ConsentWithdrawn) {
            return withdrawConsent(context);
        }
        if (content instanceof Content.TemplateChoices choices) {
            return Flux.fromIterable(choices.choices())
                    .concatMap(each ->
                            messageQuota.recordConsent(context.resident().id(), each.templateId(), each.accepted()))
                    .then(outbox.releaseHeld(context.resident().id()))
                    .thenReturn(TurnResult.silent(context.before()));
        }
        if (content instanceof Content.DeliveryReports reports) {
            return Flux.fromIterable(reports.reports())
                    .concatMap(each -> attempts.applyReport(
                            context.resident().id(), each.platformId(), each.problem(), each.refused()))
                    .then(Mono.just(TurnResult.silent(context.before())));
        }
        return content instanceof Content.Silent || content instanceof Content.Unreadable
                ? Mono.just(TurnResult.silent(context.before()))
                : Mono.empty();
    }

    /** Handles a scan. A place's QR code sets the resident's home, so that they are not asked for it again. */
    private Mono<TurnResult> handleScan(MessageContext context, String scene, String event) {
        Optional<Place> place = placeOf(scene, context);
        if (place.isEmpty()) {
            return features.handleScan(scene, context)
                    .switchIfEmpty(Mono.defer(() -> dialogs.runEvent(event, context)));
        }
        boolean sameHome = place.get().id().equals(context.resident().home());
        String room = sameHome ? context.resident().homeRoom() : "";
        return residents
                .updateHome(context.resident().id(), place.get().id(), room)
                .then(Mono.defer(() -> dialogs.runTurn(
                        context,
                        Input.Event.of(event, Map.of("home", place.get().fullName())))));
    }

    private static Optional<Place> placeOf(String scene, MessageContext context) {
        return PlaceId.ofScene(scene)
                .flatMap(context.directory()::place)
                .filter(place -> !context.directory().isRetired(place));
    }

    /** Storing the event has ended the subscription, unless the resident has subscribed or written since it happened. */
    private Mono<TurnResult> unsubscribe(MessageContext context) {
        return residents
                .scheduleErasureUnlessFollowing(
                        context.resident().id(), Instant.now(clock).plus(properties.eraseAfterUnfollow()))
                .map(gone -> TurnResult.silent(gone ? StoredConversation.EMPTY : context.before()));
    }

    /** A withdrawal counts however late it arrives. */
    private Mono<TurnResult> withdrawConsent(MessageContext context) {
        return residents
                .markUnfollowed(context.resident().id())
                .then(residents.scheduleErasure(context.resident().id(), Instant.now(clock)))
                .thenReturn(TurnResult.silent(StoredConversation.EMPTY));
    }
}
