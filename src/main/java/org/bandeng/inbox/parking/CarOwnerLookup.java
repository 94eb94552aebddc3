package org.bandeng.inbox.parking;

import java.util.List;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.SearchKey;
import org.bandeng.inbox.RegisterLookup;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketVisibility;
import org.bandeng.ticket.parking.Car;
import org.bandeng.ticket.parking.CarFinder;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the people behind the plates and bays of an open ticket, as far as the user may know them. */
@Component
@RequiredArgsConstructor
public class CarOwnerLookup {

    private final RegisterLookup register;
    private final PlaceRepository places;
    private final CarFinder cars;

    /**
     * The people of one flat who have a car or a bay.
     *
     * @param phones masked unless the user may call about the ticket
     * @param reporting whether the reporter says that they live there
     */
    public record Owner(long flat, String address, String names, List<String> phones, boolean reporting) {}

    /** A car with the flats that have registered it. */
    public record OwnedCar(Car car, List<Owner> owners) {}

    /** A bay with a holder, who is usually not the one who is in the way. */
    public record Bay(String number, Owner holder) {}

    public Flux<OwnedCar> cars(Ticket ticket, TicketVisibility visibility) {
        return values(ticket.parking().plate(), ticket, visibility)
                .concatMap(plate -> register.find(Set.of(SearchKey.plate(plate)), visibility.scope())
                        .collectList()
                        .flatMap(found -> car(plate, found, ticket, visibility)));
    }

    private Mono<OwnedCar> car(
            String plate, List<RegisterLookup.Match> found, Ticket ticket, TicketVisibility visibility) {
        List<Owner> owners =
                found.stream().map(match -> owner(match, ticket, visibility)).toList();
        return cars.of(
                        ticket,
                        plate,
                        found.stream().map(RegisterLookup.Match::household).toList())
                .map(car -> new OwnedCar(car, owners));
    }

    /** Each compound has its own bay 23. */
    public Flux<Bay> bays(Ticket ticket, TicketVisibility visibility) {
        return values(ticket.parking().bay(), ticket, visibility)
                .concatMap(bay -> places.directory()
                        .flatMapMany(directory -> register.find(
                                Set.of(SearchKey.bay(bay)),
                                CarFinder.compoundOf(ticket, visibility.scope(), directory)))
                        .map(match -> new Bay(bay, owner(match, ticket, visibility))));
    }

    private static Flux<String> values(String field, Ticket ticket, TicketVisibility visibility) {
        return ticket.status().isOpen() && visibility.seesResidents() && visibility.mayWorkOn(ticket)
                ? Flux.fromIterable(Occupant.parts(field)).distinct()
                : Flux.empty();
    }

    /** Where the register has no name or no number for the owner, those of the household stand in. */
    private static Owner owner(RegisterLookup.Match match, Ticket ticket, TicketVisibility visibility) {
        Household home = match.household();
        boolean hasPhone =
                match.people().stream().anyMatch(each -> !each.phones().isEmpty());
        List<Occupant> toCall = hasPhone ? match.people() : home.occupants();
        return new Owner(
                home.flat().id(),
                match.address(),
                match.name().isEmpty() ? String.join("、", home.names()) : match.name(),
                toCall.stream()
                        .flatMap(each -> (visibility.mayCall(ticket) ? each.phones() : each.maskedPhones()).stream())
                        .distinct()
                        .toList(),
                home.linkOf(ticket.resident()).isPresent());
    }
}
