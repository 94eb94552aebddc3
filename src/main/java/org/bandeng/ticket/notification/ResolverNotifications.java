package org.bandeng.ticket.notification;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffRepository;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Passes the comment on a low rating to the person whose work was rated. It comes after the ticket has left them. */
@Component
@RequiredArgsConstructor
class ResolverNotifications implements TicketListener {

    private final TicketRepository tickets;
    private final StaffRepository staff;
    private final AssigneePushes pushes;

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        if (event.cause() != ChangeReason.RATED || !ticket.status().isOpen() || ticket.aboutCompany()) {
            return Mono.empty();
        }
        return tickets.history(ticket)
                .filter(earlier -> earlier.action() == TicketAction.RESOLVE)
                .takeLast(1)
                .next()
                .mapNotNull(resolved -> resolved.ticket().assignee())
                .filter(resolver -> !resolver.equals(ticket.assignee()))
                .flatMap(staff::find)
                .flatMap(member -> pushes.sendAddition(member, "work-rating-comment", event, event.note()));
    }
}
