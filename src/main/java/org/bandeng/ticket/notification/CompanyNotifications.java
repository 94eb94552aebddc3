package org.bandeng.ticket.notification;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.AreaRole;
import org.bandeng.community.Organisations;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.Trade;
import org.bandeng.ticket.Reassignments;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.routing.AssignmentPolicy;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Tells those who lead a company that one of its tickets has gone up to the community. An emergency has its own alerts. */
@Component
@RequiredArgsConstructor
class CompanyNotifications {
    private final Reassignments reassignments;
    private final StaffRepository staff;
    private final TicketViewers viewers;
    private final AssigneePushes pushes;

    Mono<Void> send(TicketChange change) {
        if (!goesUp(change)) {
            return Mono.empty();
        }
        return reassignments
                .loadAssignmentPolicy()
                .flatMapMany(policy -> leaders(change.after(), policy))
                .filter(member -> !member.id().equals(change.event().actor().staff())
                        && !member.id().equals(change.before().assignee())
                        && !member.id().equals(change.after().assignee()))
                .concatMap(member ->
                        pushes.sendAtLeastOutline(member, AssigneePushes.PASSED_ON, "work-gone-up", change.event()))
                .then();
    }

    private static boolean goesUp(TicketChange change) {
        Ticket after = change.after();
        return !after.urgent()
                && after.company() != null
                && !TicketChange.opensTicket(change.event())
                && after.company().equals(change.before().assignment().organisation())
                && !after.company().equals(after.assignment().organisation())
                && after.level().compareTo(change.before().level()) > 0;
    }

    /** Returns the company's dispatchers who see the ticket, and the managers of its place. */
    private Flux<StaffMember> leaders(Ticket ticket, AssignmentPolicy policy) {
        return staff.findActive()
                .filter(member -> member.recipient() != null
                        && worksFor(member, ticket, policy.roles().organisations()))
                .filterWhen(member -> isManager(member, ticket, policy)
                        ? Mono.just(true)
                        : viewers.visibilityOf(member)
                                .map(visibility -> visibility.role().isAtLeast(StaffMember.Role.DISPATCHER)
                                        && visibility.covers(ticket)));
    }

    /** An account without an employer is asked to staff the ticket, like the community's, and so hears of it anyway. */
    private static boolean worksFor(StaffMember member, Ticket ticket, Organisations organisations) {
        return organisations.employerOf(member.id()).isEmpty()
                ? member.role() == StaffMember.Role.STEWARD
                : organisations
                        .firmOf(member.id())
                        .filter(firm -> firm.id().equals(ticket.company()))
                        .isPresent();
    }

    private static boolean isManager(StaffMember member, Ticket ticket, AssignmentPolicy policy) {
        return policy.roles().of(member.id()).stream()
                        .map(AreaRole::role)
                        .anyMatch(title -> Trade.of(title).contains(Trade.MANAGER))
                && policy.candidates(ticket).stream().anyMatch(each -> each.id().equals(member.id()));
    }
}
