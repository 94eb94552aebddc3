package org.bandeng.ticket.notification;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffLinks;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.notification.TicketDeliveries.Progress;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketPanel;
import org.bandeng.ticket.TicketStatus;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Warns on a ticket's page that its assignee has not been reached. */
@Component
@Order(0)
@RequiredArgsConstructor
class UndeliveredOfferPanel implements TicketPanel {

    private final StaffRepository staff;
    private final StaffLinks links;
    private final TicketDeliveries deliveries;

    @Override
    public Mono<Section> of(Ticket ticket) {
        return Mono.justOrEmpty(ticket.assignee())
                .filter(any -> ticket.status().isOpen())
                .flatMap(staff::find)
                .filterWhen(member ->
                        member.recipient() == null ? isUnlinked(member, ticket) : hasMissedOffer(member, ticket))
                .map(member -> new Section("ticket/undelivered", member, true));
    }

    private Mono<Boolean> isUnlinked(StaffMember member, Ticket ticket) {
        return !member.isReachable() && ticket.status() == TicketStatus.DISPATCHED
                ? Mono.just(true)
                : links.isSetAside(member.id());
    }

    private Mono<Boolean> hasMissedOffer(StaffMember member, Ticket ticket) {
        if (ticket.status() != TicketStatus.DISPATCHED) {
            return Mono.just(false);
        }
        return deliveries
                .find(List.of(ticket.id().value()), List.of(AssigneePushes.OFFERED))
                .filter(offer -> offer.residentId().equals(member.recipient()))
                .sort(Comparator.comparing(offer -> Objects.requireNonNullElse(offer.eventId(), 0L)))
                .takeLast(1)
                .next()
                .map(offer -> offer.progress() == Progress.UNDELIVERABLE || offer.progress() == Progress.DELAYED)
                .switchIfEmpty(Mono.justOrEmpty(member.recipient())
                        .flatMap(reader -> deliveries.hasMissedSummary(
                                reader, ticket.id().value(), SummaryPushes.nameFor(AssigneePushes.OFFERED))));
    }
}
