package org.bandeng.community.household;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Reads households for staff. Nothing that answers a resident may use it, so no reply can reveal the register. */
@Service
@RequiredArgsConstructor
public class HouseholdService {

    private final FlatRepository flats;
    private final OccupantRepository occupants;
    private final PhoneContacts contacts;
    private final RegisterCache cache;

    public Mono<Households> within(Scope scope) {
        return flats.within(scope)
                .collectList()
                .flatMap(listed -> occupants
                        .within(scope)
                        .collectList()
                        .flatMap(entries -> flats.claimsWithin(scope)
                                .collectList()
                                .publishOn(Schedulers.boundedElastic())
                                .map(claims -> new Households(listed, entries, claims, contacts::hash))));
    }

    /** Returns the same as {@link #within}, from memory. That pays for a scope of many estates. */
    public Mono<Households> browse(Scope scope) {
        return cache.current()
                .zipWhen(
                        _ -> flats.claimsWithin(scope).collectList().publishOn(Schedulers.boundedElastic()),
                        (all, claims) -> new Households(all, scope, claims, contacts::hash));
    }

    /** Finds the household of a flat; empty if it does not exist or is outside the scope. */
    public Mono<Household> find(long id, Scope scope) {
        return visible(flats.find(id), scope);
    }

    /** Finds the household that a resident calls their home; empty if it is not listed or is outside the scope. */
    public Mono<Household> homeOf(Resident resident, Scope scope) {
        return visible(
                Mono.justOrEmpty(resident.home())
                        .flatMap(door -> flats.find(new FlatAddress(door, resident.homeRoom()))),
                scope);
    }

    private Mono<Household> visible(Mono<Flat> found, Scope scope) {
        return found.filter(flat -> scope.contains(flat.door()))
                .flatMap(flat -> of(List.of(flat)))
                .map(one -> one.all().get(0));
    }

    /** Returns the registered names of those of some residents who are verified in a flat of the scope. */
    public Mono<Map<ResidentId, String>> registeredNames(List<ResidentId> residents, Scope scope) {
        return namesOf(flats.verifiableClaims(residents, scope));
    }

    private Mono<Map<ResidentId, String>> namesOf(Flux<HomeClaim> found) {
        return found.collectList()
                .filter(claims -> !claims.isEmpty())
                .flatMap(claims -> flats.at(
                                claims.stream().map(HomeClaim::address).toList())
                        .collectList()
                        .flatMap(homes -> of(homes, claims)))
                .flatMapIterable(Households::all)
                .flatMapIterable(Household::links)
                .filter(link -> !link.registeredName().isEmpty())
                .collectMap(link -> link.claim().id(), Household.Link::registeredName);
    }

    /** Finds the households of a scope in which somebody has one of these values. */
    public Flux<Household> with(Set<SearchKey> keys, Scope scope) {
        return occupants
                .flatsWith(keys)
                .filter(flat -> scope.contains(flat.door()))
                .collectList()
                .filter(some -> !some.isEmpty())
                .flatMap(this::of)
                .flatMapIterable(Households::all);
    }

    /** Records that a resident lives in a flat, and which of its people they are. The name may be empty. */
    public Mono<Void> confirm(ResidentId resident, Flat flat, String name) {
        return flats.confirm(resident, flat, contacts.hash(name));
    }

    /** Returns the households of some flats, with all their residents. */
    private Mono<Households> of(List<Flat> some) {
        return flats.claimsWithin(Scope.of(some.stream().map(Flat::door).collect(Collectors.toSet())))
                .collectList()
                .flatMap(claims -> of(some, claims));
    }

    private Mono<Households> of(List<Flat> some, List<HomeClaim> claims) {
        return occupants.in(some).collectList().map(entries -> new Households(some, entries, claims, contacts::hash));
    }
}
