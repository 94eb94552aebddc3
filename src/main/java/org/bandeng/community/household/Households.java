package org.bandeng.community.household;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Scope;

/** A snapshot of the households in a scope. A link is not stored: it follows from the resident's address. Pure. */
public final class Households {

    private final Map<PlaceId, Door> doors = new LinkedHashMap<>();
    private final List<HomeClaim> unmatched;

    /** The households behind one door. Snapshots share it until a resident is linked there, so it never changes. */
    private record Door(Map<String, Household> byRoom, List<String> tags) {
        static Door of(List<Household> homes) {
            Map<String, Household> byRoom = new LinkedHashMap<>();
            homes.forEach(home -> byRoom.put(home.flat().address().room(), home));
            return new Door(
                    byRoom,
                    byRoom.values().stream()
                            .flatMap(home -> home.tags().stream())
                            .toList());
        }

        Door with(List<HomeClaim> claims, UnaryOperator<String> hash) {
            Map<String, Household> linked = new LinkedHashMap<>(byRoom);
            claims.stream()
                    .collect(Collectors.groupingBy(claim -> claim.address().room()))
                    .forEach((room, own) -> linked.computeIfPresent(
                            room, (_, home) -> Household.of(home.flat(), home.entries(), own, hash)));
            return new Door(linked, tags);
        }
    }

    Households(
            List<Flat> flats,
            List<OccupantRepository.Entry> entries,
            List<HomeClaim> claims,
            UnaryOperator<String> hash) {
        Map<Long, List<OccupantRepository.Entry>> entriesByFlat =
                entries.stream().collect(Collectors.groupingBy(OccupantRepository.Entry::flat));
        flats.stream()
                .map(flat -> new Household(flat, entriesByFlat.getOrDefault(flat.id(), List.of()), List.of()))
                .collect(Collectors.groupingBy(home -> home.flat().door(), LinkedHashMap::new, Collectors.toList()))
                .forEach((door, homes) -> doors.put(door, Door.of(homes)));
        unmatched = link(claims, hash);
    }

    /** Takes a scope's part of a register that has no residents yet. */
    Households(Households register, Scope scope, List<HomeClaim> claims, UnaryOperator<String> hash) {
        doors.putAll(register.doors);
        doors.keySet().removeIf(door -> !scope.contains(door));
        unmatched = link(claims, hash);
    }

    /** Puts the residents into their flats, and returns those who have none. */
    private List<HomeClaim> link(List<HomeClaim> claims, UnaryOperator<String> hash) {
        claims.stream()
                .collect(Collectors.groupingBy(HomeClaim::home))
                .forEach((id, own) -> doors.computeIfPresent(id, (_, door) -> door.with(own, hash)));
        return claims.stream().filter(claim -> at(claim.address()).isEmpty()).toList();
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
        return within(Scope.EVERYWHERE);
    }

    private List<Household> within(Scope scope) {
        List<Household> homes = new ArrayList<>();
        doors.forEach((id, door) -> homes.addAll(scope.contains(id) ? door.byRoom.values() : List.of()));
        return Collections.unmodifiableList(homes);
    }

    /** Returns how many households have each tag. */
    public Map<String, Long> tags() {
        return doors.values().stream()
                .flatMap(door -> door.tags.stream())
                .collect(Collectors.groupingBy(tag -> tag, TreeMap::new, Collectors.counting()));
    }

    public Optional<Household> at(FlatAddress address) {
        return Optional.ofNullable(doors.get(address.door())).map(door -> door.byRoom.get(address.room()));
    }

    /** Returns the residents whose address is no listed flat. */
    public List<HomeClaim> unmatched() {
        return unmatched;
    }

    /** Returns the reach in each building of which the scope has a part. */
    public List<Reach> reach(PlaceDirectory directory, Scope scope) {
        Map<Optional<PlaceId>, List<Household>> households = within(scope).stream()
                .collect(Collectors.groupingBy(each ->
                        Optional.ofNullable(directory.buildingOf(each.flat().door()))));
        Map<Optional<PlaceId>, Long> others = unmatched.stream()
                .filter(HomeClaim::followed)
                .collect(Collectors.groupingBy(
                        claim -> Optional.ofNullable(directory.buildingOf(claim.home())), Collectors.counting()));
        List<Reach> all = new ArrayList<>();
        for (Place building : directory.ofKind(Place.Kind.BUILDING)) {
            List<Place> visible = FlatAddress.doorsOf(building, directory).stream()
                    .filter(door -> scope.contains(door.id()))
                    .toList();
            Optional<PlaceId> key = Optional.of(building.id());
            if (!visible.isEmpty()) {
                all.add(reach(
                        building, visible, households.getOrDefault(key, List.of()), others.getOrDefault(key, 0L)));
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
