package org.bandeng.directory.register;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.community.household.Household;
import org.bandeng.community.household.HouseholdService;
import org.bandeng.community.household.Households;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.OccupantRepository;
import org.bandeng.data.PreviewStore;
import org.bandeng.data.ValidationException;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.editor.PlaceCreator;
import org.bandeng.directory.editor.PlacePath;
import org.bandeng.spreadsheet.MemoryBudget;
import org.bandeng.spreadsheet.Spreadsheets;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Previews and imports a register. The file is read once, in memory. Between the two steps, only what would be imported is kept:
 * encrypted, in Redis, for half an hour.
 */
@Service
@RequiredArgsConstructor
public class RegisterImportService {

    private static final Duration PENDING_FOR = Duration.ofMinutes(30);

    /** The stored register may be as large as the file, and is never loaded whole beside it. */
    private static final int FLATS_IN_BATCH = 2_000;

    private final PlaceRepository places;
    private final PlaceCreator creator;
    private final FlatRepository flats;
    private final OccupantRepository occupants;
    private final HouseholdService households;
    private final PreviewStore previews;
    private final Clock clock;

    /**
     * What an import would do.
     *
     * @param token names the pending import; empty if the file has mistakes
     * @param newPlaces the full names of the places that it would create
     * @param storedPeople how many people the register has in these flats now
     * @param removed those of them who are gone, each with their flat
     */
    public record Preview(
            String token,
            Register register,
            Findings findings,
            List<String> newPlaces,
            long newFlats,
            long storedPeople,
            List<String> removed) {}

    private record StoredFlat(int people, List<String> removed) {}

    /**
     * Reads a file and keeps its rows for {@link #importPending}. Fails with {@link UnreadableSpreadsheetException}.
     *
     * @param compound for the rows that name none; may be empty
     */
    public Mono<Preview> preview(byte[] file, String compound, ColumnChoices choices, StaffId staff) {
        return places.loadUncached()
                .map(KnownPlaces::new)
                .flatMap(lookup -> preview(file, compound, choices, lookup))
                .delayUntil(preview -> preview.token.isEmpty()
                        ? Mono.empty()
                        : previews.keep(
                                key(staff, preview.token), occupants.seal(preview.register.toText()), PENDING_FOR));
    }

    private Mono<Preview> preview(byte[] file, String compound, ColumnChoices choices, KnownPlaces lookup) {
        Findings findings = new Findings();
        MemoryBudget budget = new MemoryBudget();
        return flats.countByDoor()
                .publishOn(Schedulers.boundedElastic())
                .map(counts -> new RegisterReader(
                                new DoorResolver(lookup, counts.keySet()),
                                compound,
                                choices,
                                findings,
                                budget,
                                LocalDate.now(clock))
                        .read(Spreadsheets.read(file, budget)))
                .flatMap(register -> storedFlats(register, addresses(register, lookup))
                        .map(stored -> preview(register, findings, lookup, stored)));
    }

    /** Returns what is stored of each of these flats that exists. */
    private Mono<List<StoredFlat>> storedFlats(Register register, Map<FlatAddress, Register.Address> addresses) {
        return batches(addresses.keySet())
                .concatMap(batch -> storedAtDoorsOf(batch)
                        .flatMapIterable(stored -> batch.stream()
                                .flatMap(address -> stored.at(address).stream())
                                .map(home -> storedFlat(
                                        home,
                                        Objects.requireNonNull(
                                                addresses.get(home.flat().address())),
                                        register))
                                .toList()))
                .collectList();
    }

    private static StoredFlat storedFlat(Household home, Register.Address written, Register register) {
        return new StoredFlat(
                home.names().size(),
                home.names().stream()
                        .filter(name -> register.removes(written, name))
                        .map(name -> written.door().fullName() + written.room() + " " + name)
                        .toList());
    }

    private static Preview preview(Register register, Findings findings, KnownPlaces lookup, List<StoredFlat> stored) {
        return new Preview(
                findings.mistakes().isEmpty() ? UUID.randomUUID().toString() : "",
                register,
                findings,
                doors(register).stream()
                        .flatMap(door -> door.steps().stream())
                        .distinct()
                        .filter(path -> lookup.find(path).isEmpty())
                        .map(PlacePath::fullName)
                        .toList(),
                register.households().size() - stored.size(),
                stored.stream().mapToLong(StoredFlat::people).sum(),
                stored.stream().flatMap(flat -> flat.removed.stream()).toList());
    }

    /**
     * Imports what the same user has previewed. Flats that the file lacks stay as they are.
     *
     * @param fullList whether the file has all flats of its doors
     * @param replace whether the file's people replace those of its flats; else people of the same name are updated
     */
    public Mono<Register> importPending(String token, StaffId staff, boolean fullList, boolean replace) {
        return previews.find(key(staff, token))
                .switchIfEmpty(ValidationException.error("register-expired"))
                .publishOn(Schedulers.boundedElastic())
                .map(text -> Register.fromText(occupants.unseal(text)))
                .delayUntil(register ->
                        creator.create(doors(register), (before, after) -> save(register, after, fullList, replace)))
                .delayUntil(register -> previews.forget(key(staff, token)));
    }

    private Mono<Void> save(Register register, KnownPlaces lookup, boolean fullList, boolean replace) {
        Map<FlatAddress, Register.Address> addresses = addresses(register, lookup);
        // A place was retired or merged since the preview.
        ValidationException.require(addresses.size() == register.households().size(), "register-expired", "");
        return batches(addresses.keySet())
                .concatMap(batch -> flats.add(batch, fullList)
                        .then(storedAtDoorsOf(batch))
                        .flatMap(stored -> savePeople(
                                batch.stream()
                                        .map(address -> stored.at(address).orElseThrow())
                                        .toList(),
                                addresses,
                                register,
                                replace)))
                .then();
    }

    private Mono<Void> savePeople(
            List<Household> homes, Map<FlatAddress, Register.Address> addresses, Register register, boolean replace) {
        List<OccupantRepository.Entry> entries = new ArrayList<>();
        for (Household home : homes) {
            Register.Address written =
                    Objects.requireNonNull(addresses.get(home.flat().address()));
            List<Occupant> listed = register.households().getOrDefault(written, List.of());
            List<Occupant> staying = home.occupants().stream()
                    .filter(person -> !register.removes(written, person.name()))
                    .toList();
            (replace ? listed : Occupant.update(staying, listed))
                    .forEach(person -> entries.add(
                            new OccupantRepository.Entry(0, home.flat().id(), person)));
        }
        return occupants.replace(homes.stream().map(home -> home.flat().id()).toList(), entries);
    }

    /** The flats of a door stay together, so that a batch loads few others. */
    private static Flux<List<FlatAddress>> batches(Collection<FlatAddress> addresses) {
        return Flux.fromIterable(addresses)
                .sort(Comparator.comparingLong(address -> address.door().value()))
                .buffer(FLATS_IN_BATCH);
    }

    private Mono<Households> storedAtDoorsOf(List<FlatAddress> batch) {
        return households.within(Scope.of(batch.stream().map(FlatAddress::door).collect(Collectors.toSet())));
    }

    private static List<PlacePath> doors(Register register) {
        return register.households().keySet().stream()
                .map(Register.Address::door)
                .distinct()
                .toList();
    }

    /** Leaves out the flats whose door does not exist. */
    private static Map<FlatAddress, Register.Address> addresses(Register register, KnownPlaces lookup) {
        Map<PlacePath, Optional<Place>> doors = new HashMap<>();
        Map<FlatAddress, Register.Address> addresses = new LinkedHashMap<>();
        for (Register.Address address : register.households().keySet()) {
            doors.computeIfAbsent(address.door(), lookup::find)
                    .filter(door -> !lookup.directory().isRetired(door))
                    .ifPresent(door -> addresses.put(new FlatAddress(door.id(), address.room()), address));
        }
        return addresses;
    }

    private static String key(StaffId staff, String token) {
        return "bandeng:register:%d:%s".formatted(staff.value(), token);
    }
}
