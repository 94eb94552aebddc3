package org.bandeng.ticket.notification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.notification.TicketDeliveries.Entry;
import org.bandeng.notification.TicketDeliveries.Progress;
import org.bandeng.ticket.SlaJobs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Watches whether the alerts about an emergency reach staff. If one does not, the next person is asked, long before the
 * deadline for accepting. If none does, the resident is told.
 */
@Component
@RequiredArgsConstructor
@Slf4j
public class EmergencyAlerts {

    /** A corrected place that leaves the ticket with its assignee alerts them in place of a second offer. */
    private static final List<String> ALERTS =
            List.of("work-offered", "work-unassigned", "work-relocated", AssigneePushes.ALERTED);

    /** Counts from the latest assignment, because an old repair may have just become an emergency. */
    private static final Duration WATCHED_FOR = Duration.ofHours(3);

    /** An emergency that has nobody left to ask would otherwise be locked and loaded in every run. */
    private final Cache<UnacceptedEmergency, Boolean> handled =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

    private final Sql sql;
    private final TicketDeliveries deliveries;
    private final NotificationService notifications;
    private final StaffRepository staff;
    private final SlaJobs slaJobs;
    private final EmergencyWarnings warnings;
    private final Clock clock;

    /** Returns whether somebody has accepted the ticket, has got an alert, or can be expected to get one in a moment. */
    public Mono<Boolean> reachesStaff(Ticket ticket) {
        return !ticket.allows(TicketAction.ACCEPT)
                ? Mono.just(true)
                : anyArrives(deliveries.find(List.of(ticket.id().value()), ALERTS));
    }

    /** Like {@link #reachesStaff}, for a ticket that the caller has just opened. */
    public Mono<Boolean> willReachStaff(Ticket opened) {
        return anyArrives(deliveries.findOfNew(opened.id().value(), ALERTS));
    }

    private Mono<Boolean> anyArrives(Flux<Entry> alerts) {
        return alerts.concatMap(alert -> alert.progress() == Progress.QUEUED
                        ? notifications.canSendNow(alert.residentId(), alert.notice())
                        : Mono.just(alert.progress() == Progress.SENT))
                .hasElement(true);
    }

    @DueJob
    Mono<Void> watch() {
        return Flux.defer(this::findUnaccepted)
                .filter(emergency -> handled.getIfPresent(emergency) == null)
                .collectList()
                .filter(all -> !all.isEmpty())
                .flatMap(this::check);
    }

    private Flux<UnacceptedEmergency> findUnaccepted() {
        return sql.query(UnacceptedEmergency.class, """
                select t.id as ticket_id, t.number, t.version, e.id as event_id, e.at as assigned_at,
                    e.actor = 'staff' and e.type = 'dispatch' as by_staff, r.id as raised_by, r.at as raised_at
                from ticket t cross join lateral (
                    select id, at, actor, type from ticket_event where ticket_id = t.id
                        and type in ('open', 'dispatch', 'decline', 'escalate', 'reopen', 'restore', 'unmerge', 'relocate', 'recategorize')
                    order by version desc limit 1) e
                cross join lateral (
                    select id, at from ticket_event where ticket_id = t.id
                        and (type in ('open', 'reopen', 'restore', 'unmerge') or cause in ('danger', 'declined'))
                    order by version desc limit 1) r
                where t.open and t.urgent and t.status in ('opened', 'dispatched') and e.at > $1""", clock.instant().minus(WATCHED_FOR));
    }

    private Mono<Void> check(List<UnacceptedEmergency> all) {
        return deliveries
                .find(all.stream().map(UnacceptedEmergency::ticketId).toList(), ALERTS)
                .collect(Collectors.groupingBy(Entry::ticketId))
                .flatMapMany(byTicket -> Flux.fromIterable(all).concatMap(emergency -> {
                    List<Entry> alerts = Objects.requireNonNullElse(byTicket.get(emergency.ticketId()), List.of());
                    return emergency.isUnreached(alerts, clock.instant()) ? passOn(emergency, alerts) : Mono.empty();
                }))
                .then();
    }

    private Mono<Void> passOn(UnacceptedEmergency emergency, List<Entry> alerts) {
        return staff.findOfficeStaffWithPushes()
                .count()
                .flatMap(dispatchers -> slaJobs.passOnUnreached(
                        emergency.number(),
                        emergency.version(),
                        dispatchers > 0,
                        ticket -> warnIfUnreached(emergency, alerts, ticket)))
                .doOnNext(ticket -> handled.put(emergency, true))
                .doOnError(problem -> log.warn("Emergency {} could not be passed on", emergency.number(), problem))
                .onErrorComplete()
                .then();
    }

    private Mono<Void> warnIfUnreached(UnacceptedEmergency emergency, List<Entry> alerts, Ticket after) {
        boolean passedOn = after.version() != emergency.version();
        return emergency.needsWarning(alerts, passedOn, clock.instant()) ? warnings.unreached(after) : Mono.empty();
    }
}
