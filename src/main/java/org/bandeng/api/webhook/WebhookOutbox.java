package org.bandeng.api.webhook;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.bandeng.data.Write;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketNumber;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Queues each ticket event for the webhooks, in the event's transaction. What has been sent stays as the delivery log. */
@Repository
@RequiredArgsConstructor
public class WebhookOutbox implements TicketListener {

    /** If an instance dies during an attempt, another one repeats it after this time. */
    private static final Duration LEASE = Duration.ofMinutes(1);

    private static final Duration KEPT = Duration.ofDays(30);

    private static final Write<Event> PUT = Write.change(Event.class, """
            insert into webhook_delivery (webhook_id, ticket_id, number, version, action, created_at, due_at)
            select w.id, ticket, number, version, action, at, at from given, webhook w for key share of w""");

    private final Sql sql;
    private final WebhookRepository webhooks;
    private final Clock clock;

    /** The lock keeps a webhook that is being deleted from failing the resident's report. */
    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        return webhooks.isEmpty()
                ? Mono.empty()
                : sql.write(PUT, new Event(ticket.id(), ticket.number(), event.version(), event.action(), event.at()));
    }

    private record Event(TicketId ticket, TicketNumber number, int version, TicketAction action, Instant at) {}

    /** Takes a webhook's next due delivery; empty if there is none. An event waits for the earlier ones of its ticket. */
    Mono<WebhookDelivery> claim(Webhook webhook) {
        return Mono.defer(() -> sql.queryFirst(
                WebhookDelivery.class,
                """
                update webhook_delivery set due_at = $3, attempts = attempts + 1 where id = (
                    select id from webhook_delivery d where webhook_id = $1 and status = 'pending' and due_at <= $2
                    and not exists (select 1 from webhook_delivery earlier where earlier.webhook_id = d.webhook_id
                                    and earlier.ticket_id = d.ticket_id and earlier.status = 'pending' and earlier.id < d.id)
                    order by due_at, id limit 1 for update skip locked)
                returning *""",
                webhook.id(),
                clock.instant(),
                clock.instant().plus(LEASE)));
    }

    Mono<Void> finish(WebhookDelivery delivery, WebhookSender.Result result) {
        Optional<Duration> wait = WebhookDelivery.waitAfter(delivery.attempts());
        WebhookDelivery.Status otherwise =
                wait.isPresent() ? WebhookDelivery.Status.PENDING : WebhookDelivery.Status.FAILED;
        return sql.execute(
                "update webhook_delivery set status = $2, result = $3, attempted_at = $4, due_at = $5 where id = $1",
                delivery.id(),
                result.delivered() ? WebhookDelivery.Status.DELIVERED : otherwise,
                result.code(),
                clock.instant(),
                clock.instant().plus(wait.orElse(Duration.ZERO)));
    }

    /** Forgets an event that the webhook may not hear of. */
    Mono<Void> drop(WebhookDelivery delivery) {
        return sql.execute("delete from webhook_delivery where id = $1", delivery.id());
    }

    /** Makes all that a webhook has not received due at once, also what was given up. */
    public Mono<Void> retry(long webhook) {
        return sql.execute("""
                update webhook_delivery set status = 'pending', due_at = $2, attempts = case when status = 'failed' then 0 else attempts end
                where webhook_id = $1 and status <> 'delivered'""", webhook, clock.instant());
    }

    /** Returns the latest deliveries, those that have not arrived first. */
    public Flux<WebhookDelivery> log(long webhook, int limit) {
        return sql.query(
                WebhookDelivery.class,
                "select * from webhook_delivery where webhook_id = $1 order by status = 'delivered', attempts = 0, id desc limit $2",
                webhook,
                limit);
    }

    public Mono<Long> countUndelivered(long webhook) {
        return sql.queryFirst(
                Long.class,
                "select count(*) from webhook_delivery where webhook_id = $1 and status <> 'delivered'",
                webhook);
    }

    @Scheduled(fixedDelay = 6, initialDelay = 1, timeUnit = TimeUnit.HOURS)
    Mono<Void> deleteExpired() {
        return Mono.defer(() -> sql.execute(
                "delete from webhook_delivery where created_at < $1",
                clock.instant().minus(KEPT)));
    }
}
