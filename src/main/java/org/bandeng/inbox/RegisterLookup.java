package org.bandeng.inbox;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.Scope;
import org.bandeng.community.household.Flat;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.SearchKey;
import org.bandeng.ticket.TicketVisibility;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Looks people up in the register for the inbox's pages, within the user's area. Audits each flat that it returns. */
@Component
@RequiredArgsConstructor
public class RegisterLookup {

    private static final int MAX_FLATS = 10;

    private final HouseholdService households;
    private final PlaceRepository places;
    private final PhoneContacts contacts;
    private final AuditLog audit;

    /** A resident's flat, with their registered name, which is empty unless they are verified as one of its people. */
    public record Home(Household household, String address, Household.Evidence evidence, String name) {}

    /** A flat, with those of its people who have the value that was looked for. */
    public record Match(Household household, String address, List<Occupant> people) {

        /** Returns the person's name; empty if several share the value. */
        public String name() {
            return people.size() == 1 ? people.get(0).name() : "";
        }
    }

    /** Finds a resident's flat. That of a caller who gave no address is found by their number. */
    public Mono<Home> homeOf(Resident resident, TicketVisibility visibility) {
        if (!visibility.seesResidents()) {
            return Mono.empty();
        }
        if (resident.home() == null) {
            return contacts.find(resident.id())
                    .flatMap(caller -> callers("", caller.firstNumberOnly().phone(), visibility.scope()))
                    .filter(all -> all.size() == 1)
                    .map(all -> all.get(0))
                    .map(only -> new Home(only.household, only.address, Household.Evidence.PHONE, only.name()));
        }
        return households
                .homeOf(resident, visibility.scope())
                .flatMap(home -> auditedAddress(home)
                        .zipWith(
                                Mono.justOrEmpty(home.linkOf(resident.id())),
                                (address, link) -> new Home(home, address, link.evidence(), link.registeredName())));
    }

    /** Finds a caller's flats by their whole number, or else by their whole name. Both may be empty. */
    public Mono<List<Match>> callers(String name, String phone, Scope scope) {
        return find(PhoneNumber.allIn(phone).stream().map(SearchKey::phone).collect(Collectors.toSet()), scope)
                .switchIfEmpty(find(name.isEmpty() ? Set.of() : Set.of(SearchKey.name(name)), scope))
                .collectList();
    }

    /** Finds the flats that have registered the whole plate in a search text. */
    public Flux<Match> ownersOf(String search, TicketVisibility visibility) {
        return visibility.seesResidents() ? find(SearchKey.platesIn(search), visibility.scope()) : Flux.empty();
    }

    /** Finds the first few flats in which somebody has one of these values. */
    public Flux<Match> find(Set<SearchKey> keys, Scope scope) {
        return keys.isEmpty()
                ? Flux.empty()
                : households
                        .with(keys, scope)
                        .take(MAX_FLATS)
                        .concatMap(home -> auditedAddress(home)
                                .map(address -> new Match(home, address, home.occupantsWith(keys))));
    }

    /** Spring Security puts the exchange into the context of each request. */
    private Mono<String> auditedAddress(Household home) {
        Flat flat = home.flat();
        return places.directory()
                .map(directory -> directory.nameOf(flat.door()) + flat.room())
                .delayUntil(address -> Mono.deferContextual(context -> StaffUser.current()
                        .flatMap(user -> audit.record(
                                AuditLog.Action.READ_FLAT,
                                user.id(),
                                String.valueOf(flat.id()),
                                address,
                                context.get(ServerWebExchange.class)))));
    }
}
