package org.bandeng.community;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A snapshot of all area roles. */
public final class RoleAssignments {

    /** A snapshot without any roles. */
    public static final RoleAssignments EMPTY = new RoleAssignments(List.of());

    /** The area types, smallest first. */
    private static final List<Enum<?>> SIZES = List.of(
            Place.Kind.SPOT,
            Place.Kind.UNIT,
            Grid.Kind.MICRO_GRID,
            Place.Kind.BUILDING,
            Grid.Kind.GRID,
            Place.Kind.COMPOUND,
            Grid.Kind.BRANCH);

    private final Map<String, List<AreaRole>> byRole = new HashMap<>();
    private final Workload workload;

    public RoleAssignments(Collection<AreaRole> posts) {
        this(posts, new Workload());
    }

    public RoleAssignments(Collection<AreaRole> posts, Workload workload) {
        this.workload = workload;
        posts.forEach(areaRole -> byRole.computeIfAbsent(areaRole.role(), role -> new ArrayList<>())
                .add(areaRole));
    }

    /**
     * Returns the on-duty holders of a role for a place, ordered by smallest area, rank and least work. Omits staff who have neither a
     * linked WeChat nor an account, because they cannot be notified.
     *
     * @param place null if unknown; only community-wide roles match then
     */
    public List<StaffMember> onDutyFor(
            String role, @Nullable Place place, PlaceDirectory directory, LocalDateTime now) {
        // The counts must not change during the sort.
        Map<StaffId, Integer> jobs = new HashMap<>();
        return roles(role)
                .filter(areaRole ->
                        areaRole.holder().isReachable() && areaRole.duty().isOpen(now))
                .map(areaRole -> areaSize(areaRole, place, directory).map(size -> Map.entry(size, areaRole)))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Map.Entry<Integer, AreaRole>::getKey)
                        .thenComparing(each -> each.getValue().rank())
                        .thenComparing(each -> jobs.computeIfAbsent(each.getValue().holder().id(), workload::of))
                        .thenComparing(each -> each.getValue().holder().id().value()))
                .map(each -> each.getValue().holder())
                .distinct()
                .toList();
    }

    /** Returns all reachable staff whose roles cover a place, smallest area first. */
    public List<StaffMember> staffCovering(@Nullable Place place, PlaceDirectory directory) {
        return byRole.values().stream()
                .flatMap(List::stream)
                .filter(areaRole -> areaRole.holder().isReachable())
                .map(areaRole -> areaSize(areaRole, place, directory).map(size -> Map.entry(size, areaRole)))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Map.Entry<Integer, AreaRole>::getKey)
                        .thenComparing(each -> each.getValue().rank()))
                .map(each -> each.getValue().holder())
                .distinct()
                .toList();
    }

    /** Returns all area roles, ordered by holder. */
    public List<AreaRole> roles() {
        return byRole.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(areaRole -> areaRole.holder().id().value()))
                .toList();
    }

    /** Returns the places of a kind that no holder of the role covers, even through a larger area. */
    public List<Place> uncoveredPlaces(String role, Place.Kind kind, PlaceDirectory directory) {
        if (roles(role).anyMatch(each -> each.place() == null && each.grid() == null)) {
            return List.of();
        }
        Set<PlaceId> places =
                roles(role).flatMap(each -> Stream.ofNullable(each.place())).collect(Collectors.toSet());
        Set<GridId> grids =
                roles(role).flatMap(each -> Stream.ofNullable(each.grid())).collect(Collectors.toSet());
        return directory.ofKind(kind).stream()
                .filter(place ->
                        directory.selfAndAncestors(place).stream().noneMatch(each -> places.contains(each.id())))
                .filter(place -> directory.gridsOf(place).stream().noneMatch(each -> grids.contains(each.id())))
                .toList();
    }

    /** Returns a staff member's area roles. */
    public List<AreaRole> of(StaffId staff) {
        return byRole.values().stream()
                .flatMap(List::stream)
                .filter(areaRole -> areaRole.holder().id().equals(staff))
                .toList();
    }

    private Stream<AreaRole> roles(String role) {
        return byRole.getOrDefault(role, List.of()).stream();
    }

    /** Returns the size rank of the role's area; empty if the place is outside it. */
    private static Optional<Integer> areaSize(AreaRole areaRole, @Nullable Place place, PlaceDirectory directory) {
        if (areaRole.place() == null && areaRole.grid() == null) {
            return Optional.of(SIZES.size());
        }
        if (place == null) {
            return Optional.empty();
        }
        if (areaRole.place() != null) {
            return directory
                    .place(areaRole.place())
                    .filter(part -> directory.isWithin(place, part))
                    .map(part -> SIZES.indexOf(part.kind()));
        }
        return directory.gridsOf(place).stream()
                .filter(grid -> grid.id().equals(areaRole.grid()))
                .findFirst()
                .map(grid -> SIZES.indexOf(grid.kind()));
    }
}
