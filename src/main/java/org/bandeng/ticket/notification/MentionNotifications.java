package org.bandeng.ticket.notification;

import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.chat.TicketFormatter;
import org.bandeng.ticket.staff.Mentions;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Notifies colleagues who are mentioned with an @ in a private note, in the inbox and in WeChat if it is linked. Skips
 * colleagues who may not see the ticket, so a mention never reveals a ticket outside their scope.
 */
@Component
@RequiredArgsConstructor
class MentionNotifications implements TicketListener {

    private final Mentions mentions;
    private final StaffRepository staff;
    private final TicketViewers ticketViewers;
    private final Outbox outbox;
    private final PublishedDialogs dialogs;
    private final TicketFormatter formatter;
    private final Clock clock;

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        boolean calls =
                event.action() == TicketAction.NOTE && event.isPrivate() && Mentions.containsMention(event.note());
        return calls
                ? ticketViewers
                        .viewersOf(ticket)
                        .collectList()
                        .flatMap(viewers -> Mono.justOrEmpty(event.actor().staff())
                                .flatMap(staff::find)
                                .map(StaffMember::name)
                                .defaultIfEmpty("")
                                .flatMap(author -> notifyMentioned(viewers, author, ticket, event)))
                : Mono.empty();
    }

    private Mono<Void> notifyMentioned(List<StaffMember> colleagues, String caller, Ticket ticket, TicketEvent event) {
        return Flux.fromIterable(Mentions.mentionedIn(event.note(), colleagues))
                .filter(called -> !called.id().equals(event.actor().staff()))
                .concatMap(called -> mentions.save(ticket.id(), called.id(), Instant.now(clock))
                        .then(Mono.justOrEmpty(called.recipient())
                                .flatMap(resident -> ticketViewers
                                        .asSeenBy(called, ticket)
                                        .zipWith(
                                                noteFor(called, ticket, event),
                                                (seen, note) -> message(resident, caller, seen, note, event)))
                                .flatMap(message -> outbox.put(message.toStaff(called.id())))))
                .then();
    }

    /** A former assignee no longer sees the ticket, but the note was written to them. */
    private Mono<String> noteFor(StaffMember called, Ticket ticket, TicketEvent event) {
        return ticketViewers
                .visibilityOf(called)
                .map(visibility -> visibility.covers(ticket)
                        ? visibility.mask(ticket, event.note())
                        : PersonalData.mask(event.note()));
    }

    private OutgoingMessage message(ResidentId resident, String caller, Ticket ticket, String note, TicketEvent event) {
        Map<String, String> facts = new HashMap<>(formatter.notificationVariables(ticket));
        facts.put("staff.name", caller);
        facts.put("ticket.status", TicketFormatter.plainStatus(ticket, dialogs.notices()));
        facts.put("note", note);
        facts.put("time", formatter.timestamp(event.at()));
        return OutgoingMessage.ofEvent(
                resident,
                "work-mentioned",
                facts,
                dialogs.notices().render("work-mentioned", facts),
                Map.of(),
                ticket.id().value(),
                event.version(),
                false);
    }
}
