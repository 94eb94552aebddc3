package org.bandeng.api.webhook;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.api.AccountVisibility;
import org.bandeng.api.EventResource;
import org.bandeng.api.TicketResourceMapper;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.DueJob;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Sends the outbox of the webhooks. It words a message only now, so that the account's present rights and an erasure count. */
@Component
@RequiredArgsConstructor
@Slf4j
class WebhookRelay {

    /** A webhook with a long backlog must not keep the others from their next round. */
    private static final int MAX_PER_ROUND = 200;

    private final WebhookRepository webhooks;
    private final WebhookOutbox outbox;
    private final WebhookSender client;
    private final AccountVisibility accounts;
    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final ResidentRepository residents;
    private final TicketResourceMapper mapper;

    @DueJob
    Mono<Void> sendDue() {
        return webhooks.all().flatMapIterable(all -> all).flatMap(this::drain).then();
    }

    /** A round ends at its first failure, because a receiver that is down would time out for every event. */
    private Mono<Void> drain(Webhook webhook) {
        return outbox.claim(webhook)
                .flatMap(delivery -> send(webhook, delivery))
                .defaultIfEmpty(false)
                .repeat(MAX_PER_ROUND - 1)
                .takeWhile(goesOn -> goesOn)
                .then()
                .doOnError(problem -> log.warn("{} was not served, trying again", webhook, problem))
                .onErrorComplete();
    }

    private Mono<Boolean> send(Webhook webhook, WebhookDelivery delivery) {
        return accounts.of(webhook.account())
                .flatMap(visibility -> message(visibility, delivery.number(), delivery.version()))
                .flatMap(message -> client.post(webhook, delivery.messageId(), message))
                .delayUntil(result -> outbox.finish(delivery, result))
                .map(WebhookSender.Result::delivered)
                .switchIfEmpty(outbox.drop(delivery).thenReturn(true));
    }

    /** Returns empty if the account may not see the ticket. */
    Mono<WebhookMessage> message(TicketVisibility visibility, TicketNumber number, int version) {
        return tickets.byNumber(number)
                .filter(visibility::covers)
                .flatMap(ticket -> tickets.history(ticket)
                        .filter(event -> event.version() == version)
                        .next()
                        .flatMap(event -> residents
                                .find(ticket.resident())
                                .flatMap(reporter -> message(visibility, ticket, event, reporter.isErased()))));
    }

    private Mono<WebhookMessage> message(
            TicketVisibility visibility, Ticket present, TicketEvent event, boolean erased) {
        TicketEvent seen = visibility.forWebhook(present, event, erased);
        return staff.names()
                .flatMap(names -> mapper.map(
                                event.ticket(),
                                any -> seen.ticket(),
                                (_, price) -> visibility.forWebhook(present, event, erased, price))
                        .map(ticket -> new WebhookMessage(
                                "ticket." + event.type(),
                                event.at(),
                                new WebhookMessage.Data(EventResource.of(seen, names), ticket))));
    }
}
