package org.bandeng.community.household;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;

/** A snapshot of the households in a scope. A link is not stored: it follows from the resident's address. Pure. */
public final class Households {

    private final Map<FlatAddress, Household> byAddress;
    private final List<HomeClaim> unmatched;

    Households(
            List<Flat> flats,
            List<OccupantRepository.Entry> entries,
            List<HomeClaim> claims,
            UnaryOperator<String> hash) {
        Map<Long, List<OccupantRepository.Entry>> entriesByFlat =
                entries.stream().collect(Collectors.groupingBy(OccupantRepository.Entry::flat));
        byAddress = LinkedHashMap.newLinkedHashMap(flats.size());
        for (Flat flat : flats) {
            byAddress.put(
                    flat.address(), new Household(flat, entriesByFlat.getOrDefault(flat.id(), List.of()), List.of()));
        }
        unmatched = link(claims, hash);
    }

    /** Takes a scope's part of a register that has no residents yet. */
    Households(Households register, Scope scope, List<HomeClaim> claims, UnaryOperator<String> hash) {
        byAddress = new LinkedHashMap<>(register.byAddress);
        byAddress.keySet().removeIf(address -> !scope.contains(address.door()));
        unmatched = link(claims, hash);
    }

    /** Puts the residents into their flats, and returns those who have none. */
    private List<HomeClaim> link(List<HomeClaim> claims, UnaryOperator<String> hash) {
        claims.stream()
                .collect(Collectors.groupingBy(HomeClaim::address))
                .forEach((address, own) -> byAddress.computeIfPresent(
                        address, (_, home) -> Household.of(home.flat(), home.entries(), own, hash)));
        return claims.stream()
                .filter(claim -> !byAddress.containsKey(claim.address()))
                .toList();
    }

    /**
     * How many homes of a building we can reach.
     *
     * @param fullList whether all flats of each door are listed, so that a share means something
     * @param reachable in WeChat or by telephone
     * @param unmatched followers whose address is no listed flat
     */
    public record Reach(
            Place building,
            boolean fullList,
            long flats,
            long inWeChat,
            long reachable,
            long confirmed,
            long unmatched) {

        /** Returns a number of flats in percent, rounded down so that 100 means all. */
        public long percent(long some) {
            return flats == 0 ? 0 : some * 100 / flats;
        }
    }

    public List<Household> all() {
        return List.copyOf(byAddress.values());
    }

    public Optional<Household> at(FlatAddress address) {
        return Optional.ofNullable(byAddress.get(address));
    }

    /** Returns the residents whose address is no listed flat. */
    public List<HomeClaim> unmatched() {
        return unmatched;
    }

    /** Returns the reach in each building of which the scope has a part. */
    public List<Reach> reach(PlaceDirectory directory, Scope scope) {
        Map<Optional<PlaceId>, List<Household>> households = byAddress.values().stream()
                .filter(each -> scope.contains(each.flat().door()))
                .collect(Collectors.groupingBy(each ->
                        Optional.ofNullable(directory.buildingOf(each.flat().door()))));
        Map<Optional<PlaceId>, Long> others = unmatched.stream()
                .filter(HomeClaim::followed)
                .collect(Collectors.groupingBy(
                        claim -> Optional.ofNullable(directory.buildingOf(claim.home())), Collectors.counting()));
        List<Reach> all = new ArrayList<>();
        for (Place building : directory.ofKind(Place.Kind.BUILDING)) {
            List<Place> doors = FlatAddress.doorsOf(building, directory).stream()
                    .filter(door -> scope.contains(door.id()))
                    .toList();
            Optional<PlaceId> key = Optional.of(building.id());
            if (!doors.isEmpty()) {
                all.add(reach(building, doors, households.getOrDefault(key, List.of()), others.getOrDefault(key, 0L)));
            }
        }
        return all;
    }

    private static Reach reach(Place building, List<Place> doors, List<Household> homes, long unmatched) {
        Set<PlaceId> listed = homes.stream()
                .map(Household::flat)
                .filter(Flat::inFullList)
                .map(Flat::door)
                .collect(Collectors.toSet());
        return new Reach(
                building,
                doors.stream().map(Place::id).allMatch(listed::contains),
                homes.size(),
                homes.stream().filter(Household::isInWeChat).count(),
                homes.stream()
                        .filter(home -> home.isInWeChat() || home.hasPhone())
                        .count(),
                homes.stream().filter(Household::isConfirmed).count(),
                unmatched);
    }
}
