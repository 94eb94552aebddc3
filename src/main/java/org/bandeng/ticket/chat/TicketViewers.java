package org.bandeng.ticket.chat;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the staff who may see a ticket. */
@Component
@RequiredArgsConstructor
public class TicketViewers {

    private final StaffRepository staff;
    private final ScopeRepository scopes;
    private final TicketRepository tickets;

    /** Returns the inbox users who can see the ticket and the stewards it was ever assigned to. */
    public Flux<StaffMember> viewersOf(Ticket ticket) {
        return Flux.concat(
                staff.withAccounts().filterWhen(member -> covers(member, ticket)),
                tickets.allAssigneesOf(ticket).flatMapMany(given -> staff.findActive()
                        .filter(member -> member.role() == StaffMember.Role.STEWARD && given.contains(member.id()))));
    }

    private Mono<Boolean> covers(StaffMember member, Ticket ticket) {
        return scopes.of(member.id()).map(scope -> new TicketVisibility(member.id(), scope).covers(ticket));
    }
}
