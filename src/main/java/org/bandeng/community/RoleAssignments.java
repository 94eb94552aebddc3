package org.bandeng.community;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    /** The area in 李娜（全社区）. */
    private static final String EVERYWHERE = "全社区";

    private static final Pattern WITH_AREA = Pattern.compile("([^(（]{1,100}?) ?[(（](.{1,100})[)）]");

    private final Map<String, List<AreaRole>> byRole = new HashMap<>();
    private final Map<Trade, List<String>> titlesByTrade = new EnumMap<>(Trade.class);
    private final Map<String, List<AreaRole>> byName;
    private final Map<StaffId, List<AreaRole>> byHolder;
    private final Workload workload;
    private final Map<StaffId, Scope> scopes;
    private final Leaves leaves;
    private final Organisations organisations;

    /** Where somebody is asked. */
    public enum Reach {
        OWN_AREA,
        /** A guard or a cleaner also in the rest of their compound, after whoever covers it, and as far as their account's scope goes. */
        COMPOUND,
        /** Anybody is asked, after those of the whole community, unless their account has an area. For a question that has no place. */
        ANYWHERE
    }

    public RoleAssignments(Collection<AreaRole> posts) {
        this(posts, new Workload(), Map.of());
    }

    /** Creates a snapshot. A holder who is missing from the scopes is not restricted. */
    public RoleAssignments(Collection<AreaRole> posts, Workload workload, Map<StaffId, Scope> scopes) {
        this(posts, workload, scopes, Leaves.NONE);
    }

    public RoleAssignments(Collection<AreaRole> posts, Workload workload, Map<StaffId, Scope> scopes, Leaves leaves) {
        this(posts, workload, scopes, leaves, Organisations.NONE);
    }

    public RoleAssignments(
            Collection<AreaRole> posts,
            Workload workload,
            Map<StaffId, Scope> scopes,
            Leaves leaves,
            Organisations organisations) {
        this.organisations = organisations;
        this.leaves = leaves;
        this.scopes = Map.copyOf(scopes);
        this.workload = workload;
        posts.forEach(areaRole -> byRole.computeIfAbsent(areaRole.role(), role -> new ArrayList<>())
                .add(areaRole));
        byHolder = posts.stream()
                .collect(Collectors.groupingBy(post -> post.holder().id()));
        byName = posts.stream()
                .collect(Collectors.groupingBy(post -> post.holder().name()));
        byRole.keySet().stream()
                .sorted()
                .forEach(title -> Trade.of(title)
                        .forEach(trade -> titlesByTrade
                                .computeIfAbsent(trade, any -> new ArrayList<>())
                                .add(title)));
    }

    /** Returns the roles of those who get pushes, as if all of them were on duty. Staff on leave are left out. */
    public RoleAssignments ignoringDuty() {
        BusinessCalendar always = BusinessCalendar.alwaysOpen();
        List<AreaRole> posts = roles().stream()
                .filter(post -> post.holder().recipient() != null)
                .map(post -> new AreaRole(post.holder(), post.role(), post.place(), post.grid(), post.rank(), always))
                .toList();
        return new RoleAssignments(posts, workload, scopes, leaves, organisations);
    }

    public Organisations organisations() {
        return organisations;
    }

    public Leaves leaves() {
        return leaves;
    }

    public Workload workload() {
        return workload;
    }

    /** Returns the office's titles for a trade. */
    public List<String> titlesOf(Trade trade) {
        return titlesByTrade.getOrDefault(trade, List.of());
    }

    /** Returns all titles, with those of one trade side by side. */
    public List<String> titles() {
        return Stream.concat(
                        titlesByTrade.values().stream().flatMap(List::stream),
                        byRole.keySet().stream().sorted())
                .distinct()
                .toList();
    }

    /** Returns how a row of 谁管哪类事 names somebody for a whole compound; without one, for the whole community. */
    public static String nameWithArea(StaffMember member, @Nullable Place compound) {
        return "%s（%s）".formatted(member.name(), compound == null ? EVERYWHERE : compound.fullName());
    }

    /** Returns whether a title or a name is known, and so is the area in brackets if there is one. */
    public boolean knows(String title, PlaceDirectory directory) {
        return !holdersOf(title).isEmpty()
                && withArea(title).map(named -> named.group(2)).stream()
                        .allMatch(area -> area.equals(EVERYWHERE)
                                || directory.ofKind(Place.Kind.COMPOUND).stream()
                                        .anyMatch(compound ->
                                                directory.fullNamesOf(compound).contains(area)));
    }

    /** Returns everybody whom a title or a name stands for, wherever they work. */
    public List<StaffMember> holdersOf(String title) {
        return roles(withArea(title).map(named -> named.group(1)).orElse(title))
                .map(AreaRole::holder)
                .distinct()
                .toList();
    }

    /** Whether anybody who can be notified has a title at a place, on duty or not. */
    public boolean isHeldAt(String title, Reach reach, @Nullable Place place, PlaceDirectory directory) {
        return holdersAt(title, reach, place, directory).findAny().isPresent();
    }

    /** Returns those who can be notified and have a title at a place, on duty or not. */
    public Stream<StaffId> holdersAt(String title, Reach reach, @Nullable Place place, PlaceDirectory directory) {
        return rolesAt(title, place, directory)
                .filter(post -> post.holder().isReachable()
                        && distance(post, reach, place, directory).isPresent())
                .map(post -> post.holder().id());
    }

    /**
     * Returns the on-duty holders of a role for a place, ordered by smallest area, rank and least work. Omits staff who have neither a
     * linked WeChat nor an account, because they cannot be notified.
     *
     * @param titles titles or names, which count as equals
     * @param place null if unknown; only community-wide roles match then
     */
    public List<StaffMember> onDutyFor(
            List<String> titles,
            Reach reach,
            @Nullable Place place,
            PlaceDirectory directory,
            BusinessCalendar office,
            LocalDateTime now) {
        // The counts must not change during the sort.
        Map<StaffId, Integer> jobs = new HashMap<>();
        return titles.stream()
                .flatMap(title -> rolesAt(title, place, directory))
                .map(areaRole ->
                        Map.entry(distance(areaRole, reach, place, directory).orElse(-1), areaRole))
                .filter(each -> each.getKey() >= 0
                        && each.getValue().holder().isReachable()
                        && isOnDuty(each.getValue(), office, now))
                .sorted(Comparator.comparing(Map.Entry<Integer, AreaRole>::getKey)
                        .thenComparing(each -> each.getValue().rank())
                        .thenComparing(each ->
                                jobs.computeIfAbsent(each.getValue().holder().id(), workload::of))
                        .thenComparing(each -> each.getValue().holder().id().value()))
                .map(each -> each.getValue().holder())
                .distinct()
                .toList();
    }

    /** Returns all reachable staff whose roles cover a place, smallest area first. */
    public List<StaffMember> staffCovering(@Nullable Place place, PlaceDirectory directory) {
        return everybodyCovering(place, directory).stream()
                .filter(StaffMember::isReachable)
                .toList();
    }

    /** Like {@link #staffCovering}, with those who must be told by telephone. */
    public List<StaffMember> everybodyCovering(@Nullable Place place, PlaceDirectory directory) {
        return byRole.values().stream()
                .flatMap(List::stream)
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

    /** Returns the places of a kind that neither the role nor a 管家 or 网格员 covers, even through a larger area. */
    public List<Place> uncoveredPlaces(String role, Place.Kind kind, PlaceDirectory directory) {
        List<AreaRole> posts = Stream.of(List.of(role), titlesOf(Trade.STEWARD), titlesOf(Trade.GRID_WORKER))
                .flatMap(List::stream)
                .filter(title -> title.equals(role) || !Trade.isSuperior(title))
                .flatMap(this::roles)
                .toList();
        if (posts.stream().anyMatch(each -> each.place() == null && each.grid() == null)) {
            return List.of();
        }
        Set<PlaceId> places =
                posts.stream().flatMap(each -> Stream.ofNullable(each.place())).collect(Collectors.toSet());
        Set<GridId> grids =
                posts.stream().flatMap(each -> Stream.ofNullable(each.grid())).collect(Collectors.toSet());
        return directory.ofKind(kind).stream()
                .filter(place ->
                        directory.selfAndAncestors(place).stream().noneMatch(each -> places.contains(each.id())))
                .filter(place -> directory.gridsOf(place).stream().noneMatch(each -> grids.contains(each.id())))
                .toList();
    }

    /** Returns a staff member's area roles. */
    public List<AreaRole> of(StaffId staff) {
        return byHolder.getOrDefault(staff, List.of());
    }

    /** Returns a staff member's titles, as pages show them. */
    public String titlesHeldBy(StaffId staff) {
        return of(staff).stream().map(AreaRole::role).distinct().collect(Collectors.joining("、"));
    }

    /** Somebody without a role works their employer's hours, or else the office's. */
    public boolean isOnDuty(StaffId staff, BusinessCalendar office, LocalDateTime now) {
        return of(staff).isEmpty()
                ? organisations()
                                .calendarOf(
                                        organisations()
                                                .employerOf(staff)
                                                .map(Organisation::id)
                                                .orElse(null),
                                        office)
                                .isOpen(now)
                        && !leaves.isAway(staff, now.toLocalDate())
                : of(staff).stream().anyMatch(role -> isOnDuty(role, office, now));
    }

    private boolean isOnDuty(AreaRole role, BusinessCalendar office, LocalDateTime now) {
        return DutyDays.isOnDuty(role.duty(), office, now)
                && !leaves.isAway(role.holder().id(), now.toLocalDate());
    }

    private Stream<AreaRole> roles(String role) {
        return byRole.getOrDefault(role, byName.getOrDefault(role, List.of())).stream();
    }

    /** A name with a compound or 全社区 in brackets is asked there, whatever area the person's roles have. */
    private Stream<AreaRole> rolesAt(String title, @Nullable Place place, PlaceDirectory directory) {
        return withArea(title)
                .map(named -> byName.getOrDefault(named.group(1), List.of()).stream()
                        .filter(post -> named.group(2).equals(EVERYWHERE)
                                || (place != null
                                        && directory
                                                .fullNamesOf(directory.compoundOf(place))
                                                .contains(named.group(2))))
                        .filter(post -> scopes.getOrDefault(post.holder().id(), Scope.EVERYWHERE)
                                .contains(place == null ? null : place.id()))
                        .map(post -> new AreaRole(post.holder(), post.role(), null, null, post.rank(), post.duty())))
                .orElseGet(() -> roles(title));
    }

    private Optional<Matcher> withArea(String title) {
        return byRole.containsKey(title) || byName.containsKey(title)
                ? Optional.empty()
                : Optional.of(WITH_AREA.matcher(title)).filter(Matcher::matches);
    }

    private Optional<Integer> distance(AreaRole post, Reach reach, @Nullable Place place, PlaceDirectory directory) {
        boolean helpsOut = reach == Reach.COMPOUND
                && (titlesOf(Trade.GUARD).contains(post.role())
                        || titlesOf(Trade.CLEANER).contains(post.role()));
        Scope scope = scopes.getOrDefault(post.holder().id(), Scope.EVERYWHERE);
        Optional<Integer> size = areaSize(post, place, directory);
        if (size.isEmpty() && reach == Reach.ANYWHERE && scope.isEverywhere()) {
            return Optional.of(SIZES.size() + 1);
        }
        return size.isPresent() || !helpsOut || place == null || !scope.contains(place.id())
                ? size
                : Optional.ofNullable(post.place())
                        .flatMap(directory::place)
                        .filter(own -> directory.isWithin(place, directory.compoundOf(own)))
                        .map(own -> SIZES.size() + 1);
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
            // This runs for every role and report, and a lambda would cost more than the test.
            Place part = directory.place(areaRole.place()).orElse(null);
            return part != null && directory.isWithin(place, part)
                    ? Optional.of(SIZES.indexOf(part.kind()))
                    : Optional.empty();
        }
        return directory.gridsOf(place).stream()
                .filter(grid -> grid.id().equals(areaRole.grid()))
                .findFirst()
                .map(grid -> SIZES.indexOf(grid.kind()));
    }
}
