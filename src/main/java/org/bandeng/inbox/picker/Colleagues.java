package org.bandeng.inbox.picker;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.AreaRole;
import org.bandeng.community.Grid;
import org.bandeng.community.GridId;
import org.bandeng.community.Organisation;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;

/**
 * The staff as one account sees them. It knows those who work in its area, by a role or with an account of their own. A firm's
 * account knows nobody of another property company.
 */
public final class Colleagues {
    /** Enough to tell namesakes apart. */
    private static final int SHOWN_AREAS = 2;

    private final StaffMember.Role role;
    private final StaffId user;
    private final Scope scope;
    private final Map<StaffId, Scope> scopes;
    private final RoleAssignments roles;
    private final PlaceDirectory directory;
    private final List<Place> area;
    private final Set<PlaceId> placesAround = new HashSet<>();
    private final Set<GridId> gridsAround = new HashSet<>();

    /** A colleague, with the areas and the employer that tell namesakes apart. */
    public record Match(StaffMember member, String where) {}

    /**
     * Creates the view of one account.
     *
     * @param scopes those of all staff; whoever is missing is not restricted
     */
    public Colleagues(
            StaffId user,
            StaffMember.Role role,
            Map<StaffId, Scope> scopes,
            RoleAssignments roles,
            PlaceDirectory directory) {
        this.user = user;
        this.role = role;
        this.scopes = scopes;
        this.roles = roles;
        this.directory = directory;
        scope = scopeOf(user);
        area = scope.isEverywhere()
                ? List.of()
                : directory.places().stream()
                        .filter(place -> scope.contains(place.id()))
                        .toList();
        for (Place place : area) {
            directory.selfAndAncestors(place).forEach(outer -> placesAround.add(outer.id()));
            directory.gridsOf(place).forEach(grid -> gridsAround.add(grid.id()));
        }
    }

    /** Returns the known members who have each word in their name, a title, an area or their employer. Names count first. */
    public List<StaffMember> search(List<StaffMember> members, String text) {
        List<String> words = List.of(lowerCase(text).strip().split("(?U)\\s+"));
        return members.stream()
                .filter(this::knows)
                .filter(member -> text.isBlank() || words.stream().allMatch(wordsOf(member)::contains))
                .sorted(Comparator.comparing(
                                (StaffMember member) -> words.stream().noneMatch(lowerCase(member.name())::equals))
                        .thenComparing(member -> words.stream().noneMatch(lowerCase(member.name())::contains))
                        .thenComparing(member -> !member.id().equals(user)))
                .toList();
    }

    public boolean knows(StaffMember member) {
        if (scope.isUnrestricted() || member.id().equals(user)) {
            return true;
        }
        List<AreaRole> posts = roles.of(member.id());
        boolean hasOnlyRoles = member.username().isEmpty() && !posts.isEmpty();
        return !isOfAnotherCompany(member)
                && overlaps(scopeOf(member.id()))
                && (!hasOnlyRoles || posts.stream().anyMatch(this::reachesArea));
    }

    /** Everybody enters their own leave, and dispatchers that of those with a role in their area. A firm manages only its people. */
    public boolean manages(StaffMember member) {
        Scope.Firm firm = scope.firm();
        boolean worksInArea = scope.isEverywhere()
                || roles.of(member.id()).stream()
                        .anyMatch(post -> scope.contains(post.place()) || gridsAround.contains(post.grid()));
        return member.id().equals(user)
                || (role.isAtLeast(StaffMember.Role.DISPATCHER)
                        && (firm == null || firm.people().contains(member.id()))
                        && worksInArea);
    }

    public Match describe(StaffMember member) {
        List<String> areas = areasOf(member);
        String first = areas.stream().limit(SHOWN_AREAS).collect(Collectors.joining("、"));
        return new Match(
                member,
                Stream.of(areas.size() > SHOWN_AREAS ? first + "…" : first, employerOf(member))
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(" · ")));
    }

    private Scope scopeOf(StaffId member) {
        return scopes.getOrDefault(member, Scope.EVERYWHERE);
    }

    private boolean isOfAnotherCompany(StaffMember member) {
        Scope.Firm firm = scope.firm();
        return firm != null
                && roles.organisations()
                        .firmOf(member.id())
                        .filter(other -> other.kind() == Organisation.Kind.COMPANY
                                && !other.id().equals(firm.id()))
                        .isPresent();
    }

    private boolean overlaps(Scope other) {
        return scope.isEverywhere()
                || other.isEverywhere()
                || area.stream().anyMatch(place -> other.contains(place.id()));
    }

    private boolean reachesArea(AreaRole post) {
        return scope.isEverywhere()
                || (post.place() == null && post.grid() == null)
                || placesAround.contains(post.place())
                || gridsAround.contains(post.grid());
    }

    private String wordsOf(StaffMember member) {
        return lowerCase(String.join(
                " ",
                member.name(),
                roles.titlesHeldBy(member.id()),
                String.join(" ", areasOf(member)),
                employerOf(member)));
    }

    private List<String> areasOf(StaffMember member) {
        return roles.of(member.id()).stream()
                .filter(this::reachesArea)
                .map(post -> Optional.ofNullable(post.grid())
                        .flatMap(directory::grid)
                        .map(Grid::fullName)
                        .orElseGet(() -> directory.nameOf(post.place())))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private String employerOf(StaffMember member) {
        return roles.organisations()
                .employerOf(member.id())
                .map(Organisation::name)
                .orElse("");
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
