package org.bandeng.ops;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Clock;
import java.util.List;
import org.bandeng.data.Sql;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Publishes the number of tickets and notifications in each status, counted once a minute. */
@Component
class StateMetrics {

    private final Sql sql;
    private final Clock clock;
    private final MultiGauge tickets;
    private final MultiGauge notifications;
    private final MultiGauge overdue;

    StateMetrics(Sql sql, Clock clock, MeterRegistry meters) {
        this.sql = sql;
        this.clock = clock;
        this.tickets = MultiGauge.builder("bandeng.tickets")
                .description("Tickets by status")
                .register(meters);
        this.notifications = MultiGauge.builder("bandeng.notifications")
                .description("Messages to residents that have not arrived, by status")
                .register(meters);
        this.overdue = MultiGauge.builder("bandeng.tickets.overdue")
                .description("Open tickets whose deadline has passed")
                .register(meters);
    }

    @Scheduled(fixedDelay = 60_000, initialDelay = 10_000)
    Mono<Void> count() {
        return Mono.defer(() -> rows("select status, count(*) as number from ticket group by status")
                .doOnNext(rows -> tickets.register(rows, true))
                .then(rows("select status, count(*) as number from delivery where status <> 'sent' group by status"))
                .doOnNext(rows -> notifications.register(rows, true))
                .then(rows(
                        "select 'open' as status, count(*) as number from ticket where outcome is null and due_at < $1",
                        clock.instant()))
                .doOnNext(rows -> overdue.register(rows, true))
                .then());
    }

    private record Count(String status, long number) {}

    private Mono<List<MultiGauge.Row<?>>> rows(String query, Object... parameters) {
        return sql.query(Count.class, query, parameters)
                .<MultiGauge.Row<?>>map(count -> MultiGauge.Row.of(Tags.of("status", count.status), count.number))
                .collectList();
    }
}
