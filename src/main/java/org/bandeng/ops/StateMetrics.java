package org.bandeng.ops;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.util.Map;
import java.util.function.Supplier;
import org.bandeng.data.StatusCount;
import org.bandeng.notification.Outbox;
import org.bandeng.ticket.TicketRepository;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Publishes the number of tickets and notifications in each status, counted once a minute. */
@Component
class StateMetrics {

    private final Map<MultiGauge, Supplier<Flux<StatusCount>>> sources;

    StateMetrics(TicketRepository tickets, Outbox outbox, Clock clock, MeterRegistry meters) {
        this.sources = Map.of(
                gauge("bandeng.tickets", "Tickets by status", meters),
                tickets::countByStatus,
                gauge("bandeng.notifications", "Messages to residents that have not arrived, by status", meters),
                outbox::countUnsent,
                gauge("bandeng.tickets.overdue", "Open tickets whose deadline has passed", meters),
                () -> tickets.countOverdue(clock.instant()));
    }

    private static MultiGauge gauge(String name, String description, MeterRegistry meters) {
        return MultiGauge.builder(name).description(description).register(meters);
    }

    @Scheduled(fixedDelay = 60_000, initialDelay = 10_000)
    Mono<Void> count() {
        return Flux.fromIterable(sources.entrySet())
                .concatMap(source -> Flux.defer(source.getValue())
                        .map(row -> MultiGauge.Row.of(Tags.of("status", row.status()), row.count()))
                        .collectList()
                        .doOnNext(rows -> source.getKey().register(rows, true)))
                .then();
    }
}
