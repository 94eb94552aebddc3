package org.bandeng.inbox.parking;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.SearchKey;
import org.bandeng.inbox.RegisterLookup;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketEvent;
import org.bandeng.ticket.TicketVisibility;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the people behind the plates and bays of an open ticket, as far as the user may know them. */
@Component
@RequiredArgsConstructor
public class CarOwnerLookup {

    private final RegisterLookup register;
    private final PlaceRepository places;
    private final NotificationService notifications;
    private final MoveRequestRepository requests;

    /**
     * The people of one flat who have a car or a bay.
     *
     * @param phones masked unless the user may call about the ticket
     * @param reporting whether the reporter says that they live there
     */
    public record Owner(long flat, String address, String names, List<String> phones, boolean reporting) {}

    /** A car, with those of its owners whom WeChat lets us write to now. */
    public record Car(
            String plate,
            List<Owner> owners,
            List<ResidentId> reachable,
            @Nullable MoveRequest request) {

        /** Whether an event is the note of what this car's owner has answered. */
        public boolean isAnswer(TicketEvent event) {
            return request != null
                    && event.action() == TicketAction.NOTE
                    && event.isPrivate()
                    && event.actor().equals(Actor.SYSTEM)
                    && event.note().contains(request.endOfPlate());
        }
    }

    /** A bay with a holder, who is usually not the one who is in the way. */
    public record Bay(String number, Owner holder) {}

    public Flux<Car> cars(Ticket ticket, TicketVisibility visibility) {
        return values(ticket.parking().plate(), ticket, visibility)
                .concatMap(plate -> register.find(Set.of(SearchKey.plate(plate)), visibility.scope())
                        .collectList()
                        .flatMap(found -> car(plate, found, ticket, visibility)));
    }

    private Mono<Car> car(String plate, List<RegisterLookup.Match> found, Ticket ticket, TicketVisibility visibility) {
        List<Owner> owners =
                found.stream().map(match -> owner(match, ticket, visibility)).toList();
        return Flux.fromIterable(found)
                .concatMap(
                        match -> Flux.fromIterable(match.people()).flatMapIterable(match.household()::followersWhoAre))
                .distinct()
                .filter(resident -> !resident.equals(ticket.resident()))
                .filterWhen(resident -> notifications.canSendNow(resident, MoveRequestService.NOTICE))
                .collectList()
                .zipWith(
                        requests.find(ticket.id(), plate).singleOptional(),
                        (reachable, request) -> new Car(plate, owners, reachable, request.orElse(null)));
    }

    public Flux<Bay> bays(Ticket ticket, TicketVisibility visibility) {
        return values(ticket.parking().bay(), ticket, visibility).concatMap(bay -> places.directory()
                .flatMapMany(directory ->
                        register.find(Set.of(SearchKey.bay(bay)), compoundOf(ticket, visibility.scope(), directory)))
                .map(match -> new Bay(bay, owner(match, ticket, visibility))));
    }

    /** Each compound has its own bay 23. */
    private static Scope compoundOf(Ticket ticket, Scope area, PlaceDirectory directory) {
        return Optional.ofNullable(ticket.place())
                .flatMap(directory::place)
                .map(directory::compoundOf)
                .map(compound -> Scope.of(directory.places().stream()
                        .filter(place -> area.contains(place.id()) && directory.isWithin(place, compound))
                        .map(Place::id)
                        .collect(Collectors.toSet())))
                .orElse(area);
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
