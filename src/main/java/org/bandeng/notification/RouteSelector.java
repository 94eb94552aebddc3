package org.bandeng.notification;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.notification.SendResult.Status;
import org.bandeng.notification.broadcast.BusyResidents;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Selects the routes on which a message may be sent now. */
@Component
@RequiredArgsConstructor
class RouteSelector {

    private final MessageQuota messageQuota;
    private final NoticeTemplates templates;
    private final QuotaReserve reserves;
    private final List<BusyResidents> busyResidents;

    /**
     * The routes that are left to try, best first.
     *
     * @param otherwise the result if none of them works
     */
    record OpenRoutes(List<DeliveryRoute> routes, SendResult otherwise) {

        OpenRoutes withoutFirst(SendResult result) {
            return new OpenRoutes(routes.subList(1, routes.size()), result);
        }
    }

    Mono<OpenRoutes> select(PendingMessage message) {
        if (!message.templateId().isEmpty() && !message.urgent()) {
            // After an unconfirmed attempt, only the same template is safe from duplicates.
            return Mono.just(new OpenRoutes(
                    List.of(new DeliveryRoute(Channel.TEMPLATE, message.templateId())),
                    SendResult.of(Status.UNCONFIRMED, "it is not known whether it arrived")));
        }
        return wouldInterrupt(message)
                .flatMap(busy -> busy
                        ? Mono.just(new OpenRoutes(
                                List.of(), held("it waits until the resident's own matter is dealt with")))
                        : messageQuota
                                .statusOf(message.resident())
                                .flatMap(quota ->
                                        reserves.of(message, quota).map(reserve -> open(message, quota, reserve))));
    }

    /** Returns whether the notice of an urgent message has no template message that could carry it. */
    boolean lacksTemplate(PendingMessage message) {
        return message.media() == null
                && (!fitsTemplates(message)
                        || templates.routesFor(message.notice()).stream().noneMatch(RouteSelector::isTemplate));
    }

    private Mono<Boolean> wouldInterrupt(PendingMessage message) {
        return message.unasked() && message.waited()
                ? Flux.fromIterable(busyResidents)
                        .concatMap(each -> each.isBusy(message.resident()))
                        .hasElement(true)
                : Mono.just(false);
    }

    private OpenRoutes open(PendingMessage message, QuotaStatus quota, int reserve) {
        List<DeliveryRoute> declared = templates.routesFor(message.notice()).stream()
                .filter(route -> fitsTemplates(message) && !(message.unasked() && isTemplate(route)))
                .toList();
        // The resident may have lifted a refusal, and a refused call disturbs nobody.
        QuotaStatus usable = message.urgent() ? quota.withoutRefusals() : quota;
        boolean onlyTemplates = message.notice().equals(NoticeTemplates.URGENT);
        return new OpenRoutes(
                usable.open(declared, onlyTemplates ? Integer.MAX_VALUE : reserve),
                held(message.unasked() ? "it waits for the resident's next contact" : quota.whyClosed()));
    }

    /** A template names a ticket, so it cannot stand for a reply that is about none. */
    private static boolean fitsTemplates(PendingMessage message) {
        return message.media() == null
                && (!message.isStaffReply() || message.facts().containsKey("ticket.number"));
    }

    private static boolean isTemplate(DeliveryRoute route) {
        return route.channel() == Channel.TEMPLATE;
    }

    private static SendResult held(String problem) {
        return SendResult.of(Status.HELD, problem);
    }
}
