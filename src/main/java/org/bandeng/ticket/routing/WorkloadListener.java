package org.bandeng.ticket.routing;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.Workload;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Keeps the {@link Workload} current. A ticket counts before its commit, so the next report of a burst goes to a colleague. */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
@RequiredArgsConstructor
public class WorkloadListener implements TicketListener {

    private final Sql sql;
    private final Workload workload;

    private record Row(long id, StaffId assignee) {}

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        return Mono.fromRunnable(
                () -> workload.put(ticket.id().value(), ticket.status().isOpen() ? ticket.assignee() : null));
    }

    /** Adds what other instances have assigned, and drops what was rolled back. */
    @DueJob
    public Mono<Void> reload() {
        return workload.reload(
                sql.stream(Row.class, "select id, assignee_id from ticket where open and assignee_id is not null")
                        .collectMap(Row::id, Row::assignee));
    }
}
