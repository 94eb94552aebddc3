package org.bandeng.ticket.notification;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.emergency.CardAdvice;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutgoingMessage;
import org.bandeng.notification.Priority;
import org.bandeng.notification.TicketDeliveries;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketListener;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TriageService;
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

    private final Outbox outbox;
    private final TriageService triages;
    private final OfficeSettings office;
    private final OwnerRepository owners;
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
                .concatMap(resident -> standingLine(resident, ticket)
                        .zipWith(nightPhoneAt(ticket), (line, phone) -> message(resident, ticket, notice, line, phone))
                        .flatMap(outbox::put))
                .then();
    }

    private Mono<String> nightPhoneAt(Ticket ticket) {
        return owners.current().map(all -> new LocalFacts(office, all, all.placeWithId(ticket.place())).nightPhone());
    }

    /** A neighbour who follows the ticket must not learn what its reporter has written, and gets the general card. */
    private Mono<String> standingLine(Resident resident, Ticket ticket) {
        return (resident.id().equals(ticket.resident()) ? triages.of(ticket.number()) : Mono.<Triage>empty())
                .defaultIfEmpty(Triage.NONE)
                .map(triage -> resident.writesEnglish()
                        ? CardAdvice.englishLine(
                                dialogs.notices(), triage.hazard().code())
                        : CardAdvice.standingLine(dialogs.release(), triage));
    }

    private OutgoingMessage message(Resident resident, Ticket ticket, String notice, String line, String phone) {
        Map<String, String> facts = formatter.notificationVariables(ticket);
        // The reporter's own words for the place are not for neighbours who follow the ticket.
        if (!resident.id().equals(ticket.resident())) {
            facts.put("ticket.place", "");
        }
        facts.put("ticket.status", TicketFormatter.status(ticket, dialogs.notices()));
        facts.put("time", formatter.timestamp(clock.instant()));
        OutgoingMessage.Options options = new OutgoingMessage.Options(
                notice, facts, Map.of(), null, ticket.id().value(), null, null, false, false);
        return new OutgoingMessage(
                resident.id(),
                OutgoingMessage.Author.SYSTEM,
                null,
                resident.writesEnglish()
                        ? line + "\n" + inEnglish(ticket, phone)
                        : withCard(dialogs.notices().render(notice, facts), line, phone),
                options,
                Duration.ZERO,
                Priority.URGENT);
    }

    private String inEnglish(Ticket ticket, String phone) {
        return dialogs.notices()
                .renderFilledLines(
                        "english-emergency-unaccepted",
                        Map.of("ticket.number", ticket.number().toString(), "phone", phone));
    }

    /** Only the sentence with the three numbers gives way, so whatever an office has written stays. */
    private String withCard(String warning, String line, String phone) {
        return line + "\n" + warning.replace(dialogs.notices().render("emergency-numbers", Map.of()), "")
                + (phone.isEmpty() || warning.contains(phone)
                        ? ""
                        : dialogs.notices().render("emergency-night-phone", Map.of("phone", phone)));
    }
}
