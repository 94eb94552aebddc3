package org.bandeng.ticket.notification;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.conversation.reply.HelplineReplies;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.nlu.danger.Helpline;
import org.bandeng.nlu.danger.RescueCalls;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.notification.Priority;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Helplines;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.chat.TicketFormatter;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Warns the reporters of an emergency that nobody is coming yet, and gives the numbers to call. Each warning goes out once, and
 * again only when a missed deadline moves the ticket up a level: WeChat's five messages must last until somebody accepts.
 */
@Component
@RequiredArgsConstructor
class EmergencyWarnings implements TicketListener {

    private static final String UNREACHED = "emergency-unreached";
    private static final String UNACCEPTED = "emergency-unaccepted";

    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(1);

    private final Outbox outbox;
    private final Helplines helplines;
    private final ConversationLock conversations;
    private final TicketDeliveries deliveries;
    private final TicketRepository tickets;
    private final ResidentRepository residents;
    private final PublishedDialogs dialogs;
    private final TicketFormatter formatter;
    private final Clock clock;

    /** Returns whether a warning takes the place of the event's ordinary notification. */
    static boolean covers(TicketEvent event) {
        return event.ticket().urgent()
                && (event.cause() == ChangeReason.NOT_ACCEPTED || event.cause() == ChangeReason.UNREACHED);
    }

    @Override
    public Mono<Void> onEvent(Ticket ticket, TicketEvent event) {
        if (!ticket.urgent() && event.cause() != ChangeReason.NO_DANGER) {
            return Mono.empty();
        }
        if (!ticket.urgent() || !ticket.allows(TicketAction.ACCEPT)) {
            return deliveries.cancel(ticket.id().value(), List.of(UNREACHED, UNACCEPTED));
        }
        if (event.cause() != ChangeReason.NOT_ACCEPTED) {
            return Mono.empty();
        }
        return event.action() == TicketAction.ESCALATE ? warn(ticket, UNACCEPTED) : warnOnce(ticket, UNACCEPTED);
    }

    /** Says that an alert did not go out. Call it while the ticket is locked. */
    Mono<Void> unreached(Ticket ticket) {
        return warnOnce(ticket, UNREACHED);
    }

    private Mono<Void> warnOnce(Ticket ticket, String notice) {
        return deliveries
                .find(List.of(ticket.id().value()), List.of(notice))
                .count()
                .flatMap(earlier -> earlier > 0 ? Mono.empty() : warn(ticket, notice));
    }

    /** An earlier warning that is still unsent is replaced, so that they do not arrive in a heap after an outage. */
    private Mono<Void> warn(Ticket ticket, String notice) {
        return deliveries
                .cancel(ticket.id().value(), List.of(UNREACHED, UNACCEPTED))
                .thenMany(tickets.reportersOf(ticket))
                .concatMap(residents::find)
                .filter(resident -> !resident.openId().isCaller())
                .concatMap(resident -> helplineFor(resident, ticket)
                        .flatMap(helpline -> outbox.put(message(resident.id(), ticket, notice, helpline))))
                .then();
    }

    /** Returns the sentence that replaces the three numbers; an empty string if they are right. */
    private Mono<String> helplineFor(Resident resident, Ticket ticket) {
        boolean reporter = resident.id().equals(ticket.resident());
        return (reporter ? helplines.of(ticket.number()) : Mono.just(Helpline.NONE))
                .zipWith(
                        hasCalled(resident, ticket),
                        (helpline, called) -> helpline == Helpline.NONE && !called
                                ? ""
                                : HelplineReplies.line(helpline, called, dialogs.notices()));
    }

    /** A report from a web page has no conversation. If the conversation cannot be read, the warning still goes out. */
    private Mono<Boolean> hasCalled(Resident resident, Ticket ticket) {
        String kind = dialogs.release().understanding().detectEmergency(ticket.words(), 0);
        return conversations
                .peek(resident.openId())
                .timeout(STATE_TIMEOUT)
                .onErrorComplete()
                .mapNotNull(StoredConversation::emergency)
                .filter(open -> open.ticket().equals(ticket.number().toString()))
                .map(StoredConversation.Emergency::called)
                .defaultIfEmpty(RescueCalls.isStated(kind, ticket.summary()));
    }

    private OutgoingMessage message(ResidentId resident, Ticket ticket, String notice, String helpline) {
        Map<String, String> facts = formatter.notificationVariables(ticket);
        // The reporter's own words for the place are not for neighbours who follow the ticket.
        if (!resident.equals(ticket.resident())) {
            facts.put("ticket.place", "");
        }
        facts.put("ticket.status", TicketFormatter.status(ticket, dialogs.notices()));
        facts.put("time", formatter.timestamp(clock.instant()));
        OutgoingMessage.Options options = new OutgoingMessage.Options(
                notice, facts, Map.of(), null, ticket.id().value(), null, null, false, false);
        return new OutgoingMessage(
                resident,
                OutgoingMessage.Author.SYSTEM,
                null,
                withHelpline(dialogs.notices().render(notice, facts), helpline),
                options,
                Duration.ZERO,
                Priority.URGENT);
    }

    /** Only the sentence with the three numbers gives way, so whatever an office has written stays. */
    private String withHelpline(String warning, String helpline) {
        return helpline.isEmpty()
                ? warning
                : warning.replace(dialogs.notices().render("emergency-numbers", Map.of()), "") + helpline;
    }
}
