package org.bandeng.inbox.web;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.household.Flat;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.community.household.SearchKey;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.ticket.TicketRepository;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Offers to link a resident to the register when their flat and their telephone number both match it. Anybody can type a neighbour's
 * address and number, so staff decide.
 */
@Component
@RequiredArgsConstructor
class RegisterOffers {

    private static final int TICKETS = 20;

    private final HouseholdService households;
    private final PhoneContacts contacts;
    private final TicketRepository tickets;
    private final PlaceRepository places;

    /** A flat that matches. It holds only what the resident has said, and so nothing that the audit log must record. */
    record Offer(long flat, String door, String room) {}

    /** Finds the one matching flat; empty if staff have confirmed it. Without a number on the card, the latest one written counts. */
    Mono<Offer> find(Resident resident, TicketVisibility visibility, List<Transcript.Line> lines) {
        List<String> said = lines.stream()
                .filter(Transcript.Line::inbound)
                .map(Transcript.Line::text)
                .toList();
        return contacts.contact(resident.id())
                .map(known ->
                        keysOf(known.phone() + ContactCard.suggest(known, said).phone()))
                .filter(keys -> !keys.isEmpty() && visibility.seesResidents())
                .flatMap(keys -> places.directory()
                        .flatMap(directory -> households
                                .with(keys, visibility.scope())
                                .filter(home -> home.linkOf(resident.id())
                                        .filter(link -> link.evidence() == Household.Evidence.STAFF)
                                        .isEmpty())
                                .map(Household::flat)
                                .filterWhen(flat -> isNamedBy(resident, flat, directory))
                                .collectList()
                                .filter(flats -> flats.size() == 1)
                                .map(flats -> flats.get(0))
                                .map(flat -> new Offer(flat.id(), directory.nameOf(flat.door()), flat.room()))));
    }

    private static Set<SearchKey> keysOf(String phones) {
        return PhoneNumber.allIn(phones).stream().map(SearchKey::phone).collect(Collectors.toSet());
    }

    /** A report may be about a parent's flat, so it counts only while the resident has named no flat as their home. */
    private Mono<Boolean> isNamedBy(Resident resident, Flat flat, PlaceDirectory directory) {
        if (!resident.homeRoom().isEmpty()) {
            return Mono.just(flat.door().equals(resident.home())
                    && FlatAddress.spell(resident.homeRoom()).equals(flat.room()));
        }
        Pattern room = Pattern.compile("(?<![0-9])" + Pattern.quote(flat.room()) + "(?![0-9A-Z楼层])");
        return tickets.reportedBy(resident.id(), TICKETS)
                .any(ticket -> flat.door().equals(ticket.place())
                        && room.matcher(ticket.placeText().replace(directory.nameOf(flat.door()), ""))
                                .find());
    }
}
