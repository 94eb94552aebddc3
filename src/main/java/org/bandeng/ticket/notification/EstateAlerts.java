package org.bandeng.ticket.notification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.DueJob;
import org.bandeng.data.Sql;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.notification.NotificationService;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.ChangeRule;
import org.bandeng.ticket.Reassignments;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.routing.AlarmDuty;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Alerts more people to an emergency whose estate is unknown or only presumed: first those on duty for the whole area, and if that is not
 * enough, the duty of each possible estate. They are released once it turns out to be elsewhere.
 */
@Component
@RequiredArgsConstructor
@Slf4j
class EstateAlerts {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration WATCHED_FOR = Duration.ofHours(3);

    /** Routing an alarm in every estate is too dear for each run of the job. A minute later, somebody else may be on duty. */
    private final Cache<TicketNumber, Boolean> handled =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

    private final Sql sql;
    private final PlaceRepository places;
    private final Reassignments reassignments;
    private final TicketRepository tickets;
    private final ResidentRepository residents;
    private final StaffRepository staff;
    private final TicketDeliveries deliveries;
    private final TicketViewers viewers;
    private final AssigneePushes pushes;
    private final NotificationService notifications;
    private final PublishedDialogs dialogs;
    private final TransactionalOperator transaction;
    private final Clock clock;

    /** Runs after the event's ordinary alerts, so that nobody gets two. */
    Mono<Void> alert(TicketChange change) {
        Ticket alarm = change.after();
        boolean begins = TicketChange.opensTicket(change.event())
                ? alarm.status() != TicketStatus.OPENED
                        || !change.toDispatchers().isEmpty()
                : !change.before().urgent() || (change.rule() == ChangeRule.RELOCATED && alarm.place() == null);
        return policyIf(begins && alarm.urgent() && alarm.allows(TicketAction.ACCEPT))
                .filter(policy -> alarm.place() == null || isPresumed(alarm, change.event(), policy.directory()))
                .flatMap(policy -> {
                    List<StaffMember> area = new AlarmDuty(policy, alarm).ofWholeArea();
                    return tell(
                                    Flux.fromIterable(area),
                                    alarm.place() == null ? "work-estate-unknown" : "work-estate-presumed",
                                    change.event())
                            .then(Mono.just(alarm)
                                    .filter(any -> alarm.place() == null)
                                    .flatMap(any -> reachesAnybody(alarm, area)))
                            .flatMap(reached -> reached ? Mono.empty() : tellCandidates(change.event(), policy));
                });
    }

    /** Whoever has accepted an alarm may keep it when its estate becomes known, but that estate's duty is nearer. */
    Mono<Void> alertOwnEstate(TicketChange change) {
        Ticket alarm = change.after();
        return policyIf(alarm.urgent() && change.rule() == ChangeRule.RELOCATED && !alarm.allows(TicketAction.ACCEPT))
                .filter(policy -> changesEstate(change, policy))
                .flatMapIterable(policy -> new AlarmDuty(policy, alarm).atItsPlace())
                .filter(id -> !id.equals(alarm.assignee()))
                .concatMap(staff::find)
                .concatMap(member ->
                        pushes.sendAtLeastOutline(member, AssigneePushes.ALERTED, "work-estate-own", change.event()))
                .then();
    }

    private static boolean changesEstate(TicketChange change, AssignmentPolicy policy) {
        return !Objects.equals(
                new AlarmDuty(policy, change.before()).estate(), new AlarmDuty(policy, change.after()).estate());
    }

    /** Tells those who were called to another estate, or in case it was theirs, that they need not go. Returns their ids. */
    Mono<List<StaffId>> release(TicketChange change) {
        Ticket alarm = change.after();
        return policyIf(alarm.urgent()
                        && alarm.place() != null
                        && change.rule() == ChangeRule.RELOCATED
                        && (change.before().allows(TicketAction.ACCEPT) || change.changesAssignee()))
                .filter(policy -> changesEstate(change, policy))
                .flatMapMany(policy -> called(alarm)
                        .filter(member -> !member.id().equals(alarm.assignee())
                                && !new AlarmDuty(policy, alarm).isInAreaOf(member)))
                .filterWhen(member -> viewers.visibilityOf(member).map(visibility -> !visibility.covers(alarm)))
                .concatMap(member -> Mono.justOrEmpty(member.recipient())
                        .flatMap(reader ->
                                deliveries.cancelFor(reader, alarm.id().value(), AssigneeNotifications.CALLS))
                        .then(pushes.sendAtLeastOutline(
                                member, AssigneePushes.PASSED_ON, "work-estate-other", change.event()))
                        .thenReturn(member.id()))
                .collectList();
    }

    @DueJob
    Mono<Void> watch() {
        return Mono.defer(places::directory)
                .filter(PlaceDirectory::hasSeveralEstates)
                .flatMap(any -> sql.query(
                                TicketNumber.class,
                                """
                        select number from ticket where open and urgent and status in ('opened', 'dispatched')
                        and place_id is null and opened_at <= $1 and updated_at > $2""",
                                clock.instant().minus(PATIENCE),
                                clock.instant().minus(WATCHED_FOR))
                        .collectList())
                .flatMapIterable(numbers -> numbers)
                .filter(number -> handled.getIfPresent(number) == null)
                .concatMap(number -> widen(number)
                        .doOnError(
                                problem -> log.warn("The estates could not be told of emergency {}", number, problem))
                        .onErrorComplete())
                .then();
    }

    /** The lock keeps a second instance, and the resident's answer, from crossing the alerts. */
    private Mono<Void> widen(TicketNumber number) {
        return tickets.byNumber(number)
                .flatMap(ticket -> residents.tryLock(ticket.resident()))
                .flatMap(locked -> tickets.byNumber(number))
                .filter(alarm -> alarm.place() == null && alarm.allows(TicketAction.ACCEPT))
                .flatMap(alarm -> tickets.history(alarm).last())
                .delayUntil(latest -> policyIf(true).flatMap(policy -> tellCandidates(latest, policy)))
                .as(transaction::transactional)
                .doOnNext(any -> handled.put(number, true))
                .then();
    }

    private Mono<AssignmentPolicy> policyIf(boolean applies) {
        return applies
                ? places.directory()
                        .filter(PlaceDirectory::hasSeveralEstates)
                        .flatMap(any -> reassignments.loadAssignmentPolicy())
                : Mono.empty();
    }

    /** A clerk has asked for the estate, so only a resident's own alarm can have a presumed one. */
    private boolean isPresumed(Ticket alarm, TicketEvent event, PlaceDirectory directory) {
        return TicketChange.opensTicket(event)
                && alarm.category().equals("emergency")
                && dialogs.release().placeIn(alarm.words(), directory).estates().size() > 1;
    }

    private Mono<Boolean> reachesAnybody(Ticket alarm, List<StaffMember> area) {
        Flux<StaffMember> office = staff.findOfficeStaffWithPushes()
                .collectList()
                .flatMapIterable(all -> all)
                .filterWhen(member -> viewers.visibilityOf(member).map(visibility -> visibility.mayWorkOn(alarm)));
        return Flux.fromIterable(area)
                .concatWith(office)
                .mapNotNull(StaffMember::recipient)
                .concatMap(reader -> notifications.canSendNow(reader, AssigneePushes.ALERTED))
                .hasElement(true);
    }

    private Mono<Void> tellCandidates(TicketEvent event, AssignmentPolicy policy) {
        PlaceReading said = dialogs.release().placeIn(event.ticket().placeText(), policy.directory());
        List<StaffId> duty =
                new AlarmDuty(policy, event.ticket()).at(said.places().isEmpty() ? said.estates() : said.places());
        return tell(Flux.fromIterable(duty).concatMap(staff::find), "work-estate-possible", event);
    }

    private Mono<Void> tell(Flux<StaffMember> members, String wording, TicketEvent event) {
        return called(event.ticket())
                .map(StaffMember::id)
                .collectList()
                .flatMapMany(told -> members.filter(member -> !told.contains(member.id())))
                .concatMap(member -> pushes.sendAtLeastOutline(member, AssigneePushes.ALERTED, wording, event))
                .then();
    }

    private Flux<StaffMember> called(Ticket alarm) {
        return deliveries
                .find(List.of(alarm.id().value()), AssigneeNotifications.CALLS)
                .map(TicketDeliveries.Entry::residentId)
                .distinct()
                .collectList()
                .flatMapIterable(readers -> readers)
                .concatMap(staff::findByResident)
                .distinct(StaffMember::id);
    }
}
