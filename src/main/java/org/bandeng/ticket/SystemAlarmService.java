package org.bandeng.ticket;

import java.util.Optional;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.data.UnitOfWork;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingDecision;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Opens and resolves the emergencies that no resident has reported. Call it in a transaction. */
@Service
@RequiredArgsConstructor
public class SystemAlarmService {

    private final TicketService service;
    private final PriorityService priorities;
    private final StaffRepository staff;
    private final PhoneContacts contacts;
    private final OfficeSettings community;
    private final ChangeFeed live;

    /**
     * Opens an emergency without a place.
     *
     * @param first is asked first; if they have left or are on leave, the dispatchers are
     */
    public Mono<Ticket> open(String title, String summary, String placeText, StaffId first) {
        return staff.isAvailable(first)
                .flatMap(assignable -> contacts.addOffice(community.office())
                        .map(office -> new NewTicket(office, "emergency", title, summary, "", null, placeText, true))
                        .flatMap(ticket -> service.open(
                                ticket,
                                Actor.SYSTEM,
                                (policy, criteria) -> Optional.of(first)
                                        .filter(any -> assignable)
                                        .map(policy.atDispatchers(criteria)::withAssignee)
                                        .map(assignment -> new RoutingDecision(assignment, ChangeReason.ROUTED))))
                        .delayUntil(this::refreshPages));
    }

    /** Makes a lowered ticket an emergency again, and offers it like a new one. Returns empty if it has ended or still is one. */
    public Mono<Ticket> raise(TicketNumber number, String news, StaffId by, StaffId first) {
        return staff.isAvailable(first)
                .flatMap(assignable -> priorities.raiseAlarm(number, Actor.staff(by), news, (policy, ticket) -> {
                    Assignment office = policy.atDispatchers(RoutingCriteria.of(ticket));
                    return assignable ? office.withAssignee(first) : office;
                }))
                .delayUntil(this::refreshPages);
    }

    /** Resolves an emergency that is still open. No missing photo or open task may hold the good news up. */
    public Mono<Void> resolve(TicketNumber number, StaffId by, String result) {
        Actor actor = Actor.staff(by);
        TicketCommand accept = TicketCommand.of(TicketAction.ACCEPT, actor, "").inPrivate();
        return service.lockAndLoad(number)
                .filter(ticket -> ticket.status().isOpen())
                .flatMap(ticket ->
                        ticket.allows(TicketAction.ACCEPT) ? service.apply(ticket, accept) : Mono.just(ticket))
                .flatMap(ticket -> service.apply(ticket, TicketCommand.fixed(actor, result)))
                .flatMap(this::refreshPages);
    }

    /** A page that reloaded before the commit would show nothing new. Publishing logs its own failure. */
    private Mono<Void> refreshPages(Ticket ticket) {
        return UnitOfWork.afterCommit(() -> live.publish(ticket.resident()).subscribe());
    }
}
