package org.bandeng.ticket.chat;

import java.util.Set;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Decides whether the bot asks for a telephone number after a registration. */
@Component
@RequiredArgsConstructor
class PhoneQuestion {

    /** With a room, these are mostly work inside the flat. In a report of noise or a dispute, the room is often somebody else's. */
    private static final Set<String> INDOOR_WORK = Set.of(
            "water-power-gas-heating", "road-drainage", "facilities", HomeRepair.CATEGORY, "lighting", "security-fire");

    private static final Pattern ROOM = Pattern.compile("[0-9]{3,4}\\D?$");

    private static final int EARLIER_TICKETS = 30;

    private final TicketRepository tickets;
    private final PhoneContacts contacts;

    /** Returns true for a resident's first work inside a flat, if their number is unknown. */
    Mono<Boolean> isDue(Ticket opened) {
        return Mono.just(opened)
                .filter(PhoneQuestion::isInsideFlat)
                .flatMap(ticket -> contacts.contact(ticket.resident()))
                .filter(contact -> contact.phone().isEmpty())
                .flatMap(contact -> tickets.reportedOrFollowedBy(opened.resident(), EARLIER_TICKETS)
                        .filter(ticket -> ticket.resident().equals(opened.resident()))
                        .all(ticket -> ticket.id().equals(opened.id()) || !isInsideFlat(ticket)))
                .defaultIfEmpty(false);
    }

    private static boolean isInsideFlat(Ticket ticket) {
        return !ticket.urgent()
                && INDOOR_WORK.contains(ticket.category())
                && ROOM.matcher(ticket.placeText()).find();
    }
}
