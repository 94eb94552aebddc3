package org.bandeng.ticket.parking;

import java.time.Clock;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketId;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.notification.TicketViewers;
import org.bandeng.ticket.staff.Mentions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Tells the assignee, and the staff who have asked an owner, what has become of the request. */
@Component
@RequiredArgsConstructor
class OwnerNews {

    /** The pushes go by this name, for which an office has already chosen a template. */
    private static final String TEMPLATE = "work-added";

    private final MoveRequestRepository requests;
    private final StaffRepository staff;
    private final TicketViewers viewers;
    private final Mentions mentions;
    private final Outbox outbox;
    private final PublishedDialogs dialogs;
    private final TicketFormatter formatter;
    private final Clock clock;

    /**
     * Alerts them in the inbox and on the phone.
     *
     * @param askedOn the ticket of the request, which may since have been merged into {@code ticket}
     * @param quoted the owner whose words the news quotes; the push is erased with them
     */
    Mono<Void> send(TicketId askedOn, Ticket ticket, String news, @Nullable ResidentId quoted) {
        return requests.askers(askedOn)
                .concatWith(Mono.justOrEmpty(ticket.assignee()))
                .distinct()
                .collectList()
                .flatMapIterable(waiting -> waiting)
                .concatMap(staff::find)
                .filterWhen(member -> viewers.visibilityOf(member).map(visibility -> visibility.mayWorkOn(ticket)))
                .concatMap(member -> mentions.save(ticket.id(), member.id(), clock.instant())
                        .then(push(member, ticket, news, quoted)))
                .then();
    }

    /** A colleague who is the blocked driver gets nothing of the owner's in their chat. */
    private Mono<Void> push(StaffMember member, Ticket ticket, String news, @Nullable ResidentId quoted) {
        Map<String, String> facts = formatter.notificationVariables(ticket);
        facts.put("ticket.status", TicketFormatter.plainStatus(ticket, dialogs.notices()));
        facts.put("time", formatter.timestamp(clock.instant()));
        facts.put("note", news);
        if (quoted != null) {
            facts.put("sender", String.valueOf(quoted.value()));
        }
        String text = dialogs.notices().render("work-car-owner", facts);
        return Mono.justOrEmpty(member.recipient())
                .filter(recipient -> !recipient.equals(ticket.resident()))
                .map(recipient -> OutgoingMessage.ofEvent(
                        recipient, TEMPLATE, facts, text, Map.of(), ticket.id().value(), ticket.version(), false))
                .flatMap(message -> outbox.put(message.toStaff(member.id())))
                .then();
    }
}
