package org.bandeng.community;

import java.time.LocalDateTime;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All posts as they were at one moment. */
public final class RoleAssignments {

    /** Nobody has any post. */
    public static final RoleAssignments NOBODY = new RoleAssignments(List.of());

    /** How far a post's part of the community reaches, from the smallest to the largest. */
    private static final List<Enum<?>> SIZES = List.of(
            Place.Kind.SPOT,
            Place.Kind.UNIT,
            Grid.Kind.MICRO_GRID,
            Place.Kind.BUILDING,
            Grid.Kind.GRID,
            Place.Kind.COMPOUND,
            Grid.Kind.BRANCH);

    private final Map<String, List<AreaRole>> byRole = new HashMap<>();

    public RoleAssignments(Collection<AreaRole> posts) {
        posts.forEach(areaRole -> byRole.computeIfAbsent(areaRole.role(), role -> new java.util.ArrayList<>())
                .add(areaRole));
    }

    /**
     * Who with such a post can be asked now about a place: of the nearest part of the community first, there by rank. Whoever
     * cannot be told, because neither their WeChat is bound nor have they an account, is not among them.
     *
     * @param place null: not known; then only who is there for the whole community
     */
    public List<StaffMember> asked(String role, @Nullable Place place, PlaceDirectory directory, LocalDateTime now) {
        return posts(role)
                .filter(areaRole ->
                        areaRole.holder().canBeTold() && areaRole.duty().isOpen(now))
                .map(areaRole -> reach(areaRole, place, directory).map(size -> Map.entry(size, areaRole)))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Map.Entry<Integer, AreaRole>::getKey)
                        .thenComparing(each -> each.getValue().rank())
                        .thenComparing(each -> each.getValue().holder().id().value()))
                .map(each -> each.getValue().holder())
                .distinct()
                .toList();
    }

    /** Everybody who is anything there and could be told, the nearest first. */
    public List<StaffMember> around(@Nullable Place place, PlaceDirectory directory) {
        return byRole.values().stream()
                .flatMap(List::stream)
                .filter(areaRole -> areaRole.holder().canBeTold())
                .map(areaRole -> reach(areaRole, place, directory).map(size -> Map.entry(size, areaRole)))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Map.Entry<Integer, AreaRole>::getKey)
                        .thenComparing(each -> each.getValue().rank()))
                .map(each -> each.getValue().holder())
                .distinct()
                .toList();
    }

    /** All posts, those of one person together. */
    public List<AreaRole> posts() {
        return byRole.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(areaRole -> areaRole.holder().id().value()))
                .toList();
    }

    /** The places of a kind for which nobody has such a post, not even for a larger part of the community. */
    public List<Place> without(String role, Place.Kind kind, PlaceDirectory directory) {
        return directory.ofKind(kind).stream()
                .filter(place -> posts(role)
                        .noneMatch(areaRole -> reach(areaRole, place, directory).isPresent()))
                .toList();
    }

    /** What somebody is, and where. */
    public List<AreaRole> of(StaffId staff) {
        return byRole.values().stream()
                .flatMap(List::stream)
                .filter(areaRole -> areaRole.holder().id().equals(staff))
                .toList();
    }

    private Stream<AreaRole> posts(String role) {
        return byRole.getOrDefault(role, List.of()).stream();
    }

    /** How large the part of a post is; empty if the place is not in it. */
    private static Optional<Integer> reach(AreaRole areaRole, @Nullable Place place, PlaceDirectory directory) {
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
