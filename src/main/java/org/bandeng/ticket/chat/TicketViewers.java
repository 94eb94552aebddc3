package org.bandeng.ticket.chat;

import org.bandeng.community.Scopes;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Who of those who work here may know of a ticket. */
@Component
public class TicketViewers {

    private final StaffRepository staff;
    private final Scopes scopes;
    private final TicketRepository tickets;

    TicketViewers(StaffRepository staff, Scopes scopes, TicketRepository tickets) {
        this.staff = staff;
        this.scopes = scopes;
        this.tickets = tickets;
    }

    /** Those at a desk in whose part of the community it is, and those without one to whom it was given. */
    public Flux<StaffMember> whoMayKnow(Ticket ticket) {
        return Flux.concat(
                staff.withAccounts().filterWhen(member -> covers(member, ticket)),
                tickets.givenTo(ticket).flatMapMany(given -> staff.present()
                        .filter(member -> member.role() == StaffMember.Role.STEWARD && given.contains(member.id()))));
    }

    private Mono<Boolean> covers(StaffMember member, Ticket ticket) {
        return scopes.of(member.id()).map(scope -> new TicketVisibility(member.id(), scope).covers(ticket));
    }
}
