package org.bandeng.ticket.notification;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.notification.NoticeHistory;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Confidentiality;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the staff who may see a ticket, and what each of them may be told in WeChat. */
@Component
@RequiredArgsConstructor
public class TicketViewers {

    private final StaffRepository staff;
    private final ScopeRepository scopes;
    private final TicketRepository tickets;
    private final PlaceRepository places;
    private final NoticeHistory noticeHistory;
    private final PublishedDialogs dialogs;

    /** Returns the inbox users who can see the ticket and the stewards it was ever assigned to. */
    public Flux<StaffMember> viewersOf(Ticket ticket) {
        return Flux.concat(
                staff.withAccounts()
                        .filterWhen(member -> visibilityOf(member).map(visibility -> visibility.covers(ticket))),
                tickets.allAssigneesOf(ticket)
                        .flatMapMany(given -> staff.findActive()
                                .filter(member ->
                                        member.role() == StaffMember.Role.STEWARD && given.contains(member.id()))));
    }

    public Mono<TicketVisibility> visibilityOf(StaffMember member) {
        return visibilityOf(member.id(), member.role());
    }

    /** Returns the rule for a staff member, with their present scope and the published scripts. */
    public Mono<TicketVisibility> visibilityOf(StaffId id, StaffMember.Role role) {
        return scopes.of(id)
                .flatMap(scope -> places.directory()
                        .map(directory -> new TicketVisibility(
                                id, role, scope, Confidentiality.of(dialogs.scripts()), directory::nameOf)));
    }

    /**
     * Returns the ticket as a member may read it. A former assignee, or somebody who was alerted to an emergency outside their
     * scope, gets its outline. Returns empty for anybody else who may not see it.
     */
    public Mono<Ticket> asSeenBy(StaffMember member, Ticket ticket) {
        return visibilityOf(member)
                .filter(visibility -> visibility.covers(ticket))
                .map(visibility -> visibility.mask(ticket))
                .switchIfEmpty(Mono.defer(() -> asLastAssignedTo(member, ticket)))
                .switchIfEmpty(Mono.just(ticket)
                        .filterWhen(any -> wasAlerted(member, ticket))
                        .flatMap(this::outlineForAlert));
    }

    /** A corrected place may be the door of somebody in another building, so a former assignee keeps the place they knew. */
    private Mono<Ticket> asLastAssignedTo(StaffMember member, Ticket ticket) {
        return tickets.history(ticket)
                .map(TicketEvent::ticket)
                .filter(earlier -> member.id().equals(earlier.assignee()))
                // A resolved ticket keeps its assignee when it becomes a complaint.
                .reduce((earlier, later) -> ticket.aboutCompany() ? earlier : later)
                .map(known -> TicketVisibility.outlineSince(known, ticket));
    }

    /** Returns the outline with the directory's name of the place, which has no room. */
    Mono<Ticket> outlineForAlert(Ticket ticket) {
        return places.directory()
                .map(directory -> TicketVisibility.outline(
                        ticket,
                        ticket.place() == null
                                ? withoutRoom(dialogs.release().placeIn(ticket.placeText(), directory))
                                : directory.nameOf(ticket.place())));
    }

    /** An alarm without an estate has only words for its building. */
    private static String withoutRoom(PlaceReading place) {
        return place.written().text().replaceAll("(?<=号楼|单元|[栋座]|-[0-9]{1,2})-?[0-9]{1,4}[A-Z]?(?=、|$)", "");
    }

    /** Returns the actor for a command. A colleague who may not work on the ticket acts as a steward, and so changes nothing. */
    public Mono<Actor> actorOf(StaffMember member, Ticket ticket) {
        return visibilityOf(member)
                .map(visibility -> visibility.mayWorkOn(ticket) ? Actor.of(member) : Actor.steward(member.id()));
    }

    /** Returns the actor for 接单. A handler may take an emergency outside their scope if they were alerted and nobody has it. */
    public Mono<Actor> acceptorOf(StaffMember member, Ticket ticket) {
        return Mono.just(Actor.of(member))
                .filter(actor -> ticket.assignee() == null && member.role().isAtLeast(StaffMember.Role.HANDLER))
                .filterWhen(actor -> wasAlerted(member, ticket))
                .switchIfEmpty(actorOf(member, ticket));
    }

    private Mono<Boolean> wasAlerted(StaffMember member, Ticket ticket) {
        return !ticket.urgent()
                ? Mono.just(false)
                : noticeHistory
                        .notificationsToStaff(ticket.id().value())
                        .any(sent -> (sent.resident().equals(member.weChat())
                                        || sent.resident().equals(member.weCom()))
                                && (sent.notice().equals(AssigneePushes.UNASSIGNED)
                                        || sent.notice().equals(AssigneePushes.ALERTED)));
    }

    /** Returns an unassigned ticket as a member may read it; empty unless they may accept it. */
    public Mono<Ticket> offeredTo(StaffMember member, Ticket ticket) {
        return Mono.just(ticket)
                .filter(any -> ticket.assignee() == null)
                .flatMap(any -> acceptorOf(member, ticket))
                .filter(actor -> ticket.allows(TicketAction.ACCEPT, actor))
                .flatMap(actor -> asSeenBy(member, ticket));
    }
}
