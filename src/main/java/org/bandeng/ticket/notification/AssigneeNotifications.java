package org.bandeng.ticket.notification;

import static org.bandeng.ticket.notification.AssigneePushes.DETAILS;
import static org.bandeng.ticket.notification.AssigneePushes.OFFERED;
import static org.bandeng.ticket.notification.AssigneePushes.UNASSIGNED;

import java.time.Clock;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LeaveRepository;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Attachments;
import org.bandeng.notification.MessageQuota;
import org.bandeng.notification.NoticeHistory;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutboxRelay;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.ChangeRule;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the staff for whom {@link TicketChange} has chosen a notice, and pushes it. Nobody is notified of their own actions, except a merge. */
@Component
@RequiredArgsConstructor
class AssigneeNotifications {

    /** The pushes after which somebody may set off. */
    static final List<String> CALLS = List.of(OFFERED, UNASSIGNED, AssigneePushes.ALERTED);

    /** The pushes that ask for a step which has been taken once the status changes. */
    private static final List<String> OUTDATED_BY_PROGRESS = List.of(OFFERED, "work-reminder", "work-overdue");

    private final MessageQuota quota;
    private final Outbox outbox;
    private final OutboxRelay relay;
    private final StaffMessages staffMessages;
    private final TicketDeliveries deliveries;
    private final StaffRepository staff;

    private final PhoneContacts contacts;
    private final NoticeHistory noticeHistory;
    private final Attachments attachments;
    private final TicketViewers viewers;
    private final AssigneePushes pushes;
    private final SummaryPushes summaries;
    private final EstateAlerts estates;
    private final TicketRepository tickets;
    private final LeaveRepository leaves;
    private final Clock clock;

    Mono<Void> send(TicketChange change) {
        TicketEvent event = change.event();
        if (TicketChange.isSummarized(event)) {
            return dropOutdated(change);
        }
        return dropOutdated(change)
                .then(notifyAssignee(change))
                .then(estates.release(change))
                .flatMap(released -> released.stream()
                                .anyMatch(id -> id.equals(change.before().assignee()))
                        ? Mono.empty()
                        : notifyStaff(change.before().assignee(), change.toFormerAssignee(), event))
                .then(notifyAlerted(change))
                .then(notifyOffice(change))
                .then(estates.alert(change))
                .then(estates.alertOwnEstate(change))
                .then(
                        new VisitChange(change).isOneSidedMove()
                                ? notifyDispatchers("work-postponed", event)
                                : Mono.empty());
    }

    /** Tells of tickets that were passed on together. Each colleague gets one message, in place of one for each ticket. */
    Mono<Void> sendTogether(List<TicketChange> changes) {
        return Flux.fromIterable(changes)
                .concatMap(change -> addressees(change).map(to -> Map.entry(to, change.event())))
                .collectMultimap(Map.Entry::getKey, Map.Entry::getValue, LinkedHashMap::new)
                .flatMapIterable(Map::entrySet)
                .concatMap(each -> sendTo(each.getKey(), List.copyOf(each.getValue())))
                .then();
    }

    private record Addressee(StaffId id, String notice) {}

    private Flux<Addressee> addressees(TicketChange change) {
        return Flux.concat(
                Mono.justOrEmpty(change.after().assignee()).map(id -> new Addressee(id, OFFERED)),
                Mono.justOrEmpty(change.before().assignee())
                        .filter(id -> change.changesAssignee())
                        .map(id -> new Addressee(id, AssigneePushes.PASSED_ON)),
                change.toDispatchers().equals(UNASSIGNED)
                        ? askedToAssign(change).map(member -> new Addressee(member.id(), UNASSIGNED))
                        : Flux.empty());
    }

    /** A matter for today must not get lost in a list, so whoever has to act on it gets its own push. */
    private Mono<Void> sendTo(Addressee to, List<TicketEvent> events) {
        List<Ticket> listed = events.stream()
                .map(TicketEvent::ticket)
                .filter(ticket -> !ticket.isForToday() || to.notice.equals(AssigneePushes.PASSED_ON))
                .toList();
        boolean several = listed.size() > 1;
        return Flux.fromIterable(events)
                .filter(event -> !several || !listed.contains(event.ticket()))
                .concatMap(event -> notifyStaff(to.id, to.notice, event)
                        .then(
                                to.notice.equals(OFFERED) && !several
                                        ? sendLatestPhoto(event.ticket(), event)
                                        : Mono.empty()))
                .then(
                        several
                                ? staff.find(to.id).flatMap(member -> summaries.send(member, to.notice, listed))
                                : Mono.empty());
    }

    /** An offer that could not be sent must not arrive after the ticket has gone elsewhere. */
    private Mono<Void> dropOutdated(TicketChange change) {
        long ticket = change.after().id().value();
        if (change.rule() == ChangeRule.REOPENING_UNDONE) {
            return deliveries.cancel(ticket, CALLS);
        }
        boolean progresses = change.event().action().hasTargetStatus() || change.changesAssignee();
        if (!progresses || TicketChange.opensTicket(change.event())) {
            return Mono.empty();
        }
        boolean answered = change.after().urgent() && !change.after().allows(TicketAction.ACCEPT);
        return deliveries
                .cancelHeld(ticket, OUTDATED_BY_PROGRESS)
                .then(answered ? deliveries.cancelHeld(ticket, CALLS) : Mono.empty());
    }

    private Mono<Void> notifyAssignee(TicketChange change) {
        TicketEvent event = change.event();
        Ticket ticket = change.after();
        if (event.action() == TicketAction.ACCEPT && isActor(ticket.assignee(), event)) {
            return sendMissingDetails(ticket, event).then(sendLatestPhoto(ticket, event));
        }
        List<String> notices = change.toAssignee();
        return Flux.fromIterable(notices)
                .concatMap(notice -> notifyStaff(ticket.assignee(), notice, event))
                .then(
                        notices.contains(OFFERED)
                                        && !TicketChange.opensTicket(event)
                                        && !isActor(ticket.assignee(), event)
                                ? sendLatestPhoto(ticket, event)
                                : Mono.empty());
    }

    private Mono<Void> notifyAlerted(TicketChange change) {
        String notice = change.toAlerted();
        return notice.isEmpty()
                ? Mono.empty()
                : deliveries
                        .find(List.of(change.after().id().value()), CALLS)
                        .map(TicketDeliveries.Entry::residentId)
                        .distinct()
                        .collectList()
                        .flatMapIterable(alerted -> alerted)
                        .concatMap(staff::findByResident)
                        .map(StaffMember::id)
                        .distinct()
                        .filter(id -> !id.equals(change.after().assignee())
                                && !id.equals(change.before().assignee()))
                        .concatMap(id -> notifyStaff(id, notice, change.event()))
                        .then();
    }

    /**
     * Gives the number to somebody who accepted a ticket without the text of an offer, which a template lacks. An emergency may
     * have been taken from outside its scope, where the alert had no details either. Nor has a summary.
     */
    private Mono<Void> sendMissingDetails(Ticket ticket, TicketEvent event) {
        return Mono.justOrEmpty(ticket.assignee())
                .flatMap(staff::find)
                .filterWhen(member -> Mono.justOrEmpty(member.recipient())
                        .flatMap(resident ->
                                noticeHistory.hasTextOf(resident, ticket.id().value(), OFFERED))
                        .map(offered -> !offered))
                .filterWhen(member -> contacts.contact(ticket.resident())
                        .flatMap(contact -> ticket.urgent() || !contact.phone().isEmpty()
                                ? Mono.just(true)
                                : tickets.history(ticket).any(TicketChange::isSummarized)))
                .flatMap(member -> pushes.send(member, DETAILS, ticket, event));
    }

    private Mono<Void> notifyOffice(TicketChange change) {
        TicketEvent event = change.event();
        Ticket ticket = change.after();
        String notice = change.toDispatchers();
        if (event.cause() == ChangeReason.REPORTED_DONE) {
            return Mono.justOrEmpty(ticket.assignee())
                    .flatMap(staff::find)
                    .flux()
                    .switchIfEmpty(askedToAssign(change))
                    .concatMap(holder -> pushes.sendAddition(holder, "work-reported-done", event, event.note()))
                    .then();
        }
        if (event.returnsToResolverOf(change.before())) {
            return askedToAssign(change)
                    .filter(member -> !member.id().equals(ticket.assignee()))
                    .concatMap(member -> pushes.sendAddition(member, "work-returned", event, event.note()))
                    .then();
        }
        return switch (notice) {
            case UNASSIGNED ->
                askedToAssign(change)
                        .concatMap(member -> pushes.send(member, notice, ticket, event))
                        .then();
            case AssigneePushes.ADDED ->
                officeStaff(event)
                        .filter(each -> each.visibility().mayWorkOn(ticket))
                        .concatMap(each -> pushes.send(each.member(), notice, ticket, event))
                        .then();
            case AssigneePushes.ALERTED -> notifyDispatchers(notice, event);
            default -> Mono.empty();
        };
    }

    private Flux<StaffMember> askedToAssign(TicketChange change) {
        return officeStaff(change.event())
                .collectList()
                .flatMapIterable(
                        office -> AlertAudience.of(change.after(), change.rule() == ChangeRule.OVERDUE, office))
                .map(AlertAudience.Colleague::member);
    }

    private Mono<Void> notifyDispatchers(String notice, TicketEvent event) {
        Ticket ticket = event.ticket();
        return officeStaff(event)
                .filter(each -> each.member().role().isAtLeast(StaffMember.Role.DISPATCHER)
                        && each.visibility().covers(ticket)
                        && !each.member().id().equals(ticket.assignee()))
                .concatMap(each -> pushes.send(each.member(), notice, ticket, event))
                .then();
    }

    private Flux<AlertAudience.Colleague> officeStaff(TicketEvent event) {
        return staff.findOfficeStaffWithPushes()
                .filter(member -> !isActor(member.id(), event))
                .collectList()
                .delayUntil(all -> quota.prefetch(all.stream()
                        .map(member -> Objects.requireNonNull(member.recipient()))
                        .toList()))
                .flatMapIterable(all -> all)
                .concatMap(member -> viewers.visibilityOf(member)
                        .zipWhen(
                                visibility -> canReach(Objects.requireNonNull(member.recipient())),
                                (visibility, reachable) -> new AlertAudience.Colleague(member, visibility, reachable)))
                .collectList()
                .flatMapMany(office -> leaves.all()
                        .flatMapIterable(away -> AlertAudience.withoutLeave(
                                event.ticket(), office, id -> away.isAway(id, LocalDate.now(clock)))));
    }

    private Mono<Boolean> canReach(ResidentId recipient) {
        return staffMessages
                .reachesNow(recipient)
                .filter(yes -> yes)
                .switchIfEmpty(relay.canReach(recipient, UNASSIGNED));
    }

    private Mono<Void> notifyStaff(@Nullable StaffId who, String notice, TicketEvent event) {
        // A merge may end the ticket that its actor meant to keep.
        return Mono.justOrEmpty(who)
                .filter(id -> !notice.isEmpty() && (!isActor(id, event) || notice.equals(AssigneePushes.MERGED)))
                .flatMap(staff::find)
                .flatMap(member -> pushes.send(member, notice, event.ticket(), event));
    }

    private static boolean isActor(@Nullable StaffId who, TicketEvent event) {
        return Objects.equals(who, event.actor().staff());
    }

    /** Sends the latest resident photo that the assignee has not seen. Sends only one, because WeChat's message quota is small. */
    private Mono<Void> sendLatestPhoto(Ticket ticket, TicketEvent event) {
        return Mono.justOrEmpty(ticket.assignee())
                .flatMap(staff::find)
                // A message in 企业微信 links to all photos.
                .filter(member -> member.weCom() == null)
                .flatMap(member -> Mono.justOrEmpty(member.weChat()))
                .flatMap(resident -> attachments
                        .latestUnseenPicture(resident, ticket.id().value())
                        .flatMap(picture -> outbox.put(OutgoingMessage.pictureOfEvent(
                                        resident,
                                        "work-picture",
                                        picture,
                                        ticket.id().value(),
                                        event.version())
                                .keepingReserve())))
                .then();
    }
}
