package org.bandeng.ticket.parking;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.SearchKey;
import org.bandeng.notification.NotificationService;
import org.bandeng.ticket.Ticket;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds out whether the owners of a ticket's cars can be asked to move them. */
@Component
@RequiredArgsConstructor
public class CarFinder {

    private final HouseholdService households;
    private final PlaceRepository places;
    private final ScopeRepository scopes;
    private final NotificationService notifications;
    private final MoveRequestRepository requests;

    /** Returns the cars of a member's own open ticket. Somebody who may not read the register reaches only the ticket's compound. */
    public Flux<Car> ofAssignee(StaffMember member, Ticket ticket) {
        if (!ticket.status().isOpen() || !member.id().equals(ticket.assignee())) {
            return Flux.empty();
        }
        boolean readsRegister = member.role().isAtLeast(StaffMember.Role.HANDLER);
        return Flux.fromIterable(Occupant.parts(ticket.parking().plate()))
                .distinct()
                .concatMap(plate -> scopes.of(member.id())
                        .zipWith(
                                places.directory(),
                                (area, directory) -> readsRegister ? area : compoundOf(ticket, area, directory))
                        .flatMapMany(area -> households.with(Set.of(SearchKey.plate(plate)), area))
                        .collectList()
                        .flatMap(homes -> of(ticket, plate, homes)));
    }

    /** Describes a plate that is registered in the given households. */
    public Mono<Car> of(Ticket ticket, String plate, List<Household> homes) {
        return Flux.fromIterable(homes)
                .concatMap(home -> Flux.fromIterable(home.occupantsWith(Set.of(SearchKey.plate(plate))))
                        .flatMapIterable(home::followersWhoAre))
                .distinct()
                .filter(resident -> !resident.equals(ticket.resident()))
                .filterWhen(resident -> notifications.canSendNow(resident, MoveRequestService.NOTICE))
                .collectList()
                .zipWith(
                        requests.find(ticket.id(), plate).singleOptional(),
                        (reachable, request) -> new Car(plate, !homes.isEmpty(), reachable, request.orElse(null)));
    }

    /** Returns the part of an area that lies in the ticket's compound; all of it if the ticket has no place. */
    public static Scope compoundOf(Ticket ticket, Scope area, PlaceDirectory directory) {
        return Optional.ofNullable(ticket.place())
                .flatMap(directory::place)
                .map(directory::compoundOf)
                .map(compound -> Scope.of(
                        directory.idsOf(place -> area.contains(place.id()) && directory.isWithin(place, compound))))
                .orElse(area);
    }
}
