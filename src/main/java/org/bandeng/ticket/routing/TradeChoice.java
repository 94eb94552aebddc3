package org.bandeng.ticket.routing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.community.AreaRole;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.jspecify.annotations.Nullable;

/** Gives a ticket's kind of request to one person, by changing its row of 谁管哪类事. Pure. */
public final class TradeChoice {

    private final AssignmentPolicy policy;
    private final RoleAssignments roles;
    private final PlaceDirectory directory;
    private final RoutingCriteria criteria;
    private final @Nullable Place place;
    private final StaffId person;

    /** @param request its priority does not count, because the row is for ordinary requests */
    public TradeChoice(AssignmentPolicy policy, RoutingCriteria request, StaffId person) {
        this.policy = policy;
        this.roles = policy.roles();
        this.directory = policy.directory();
        this.criteria = new RoutingCriteria(
                request.category(), request.place(), false, false, request.summary(), null, request.aboutCompany());
        this.place = policy.rules().place(criteria);
        this.person = person;
    }

    /** Returns the id of the row. */
    public String kind() {
        return criteria.kind().id();
    }

    /** Whether anybody else is asked first for such a request, or nobody. */
    public boolean changesAnything() {
        return !policy.rules().firstAsked(criteria).equals(Set.of(person));
    }

    /** Whether the row can do it. It cannot if the person has no role, or a rule names another role for this place or hour. */
    public boolean isPossible() {
        return !roles.of(person).isEmpty()
                && policy.withRouting(routing().withTrades(rowsWith(List.of(entry()))))
                        .rules()
                        .firstAsked(criteria)
                        .contains(person);
    }

    /** Returns the person's title if its holders share the buildings among them, so that each gets those of their own. */
    public Optional<String> sharedTitle() {
        return roles.of(person).stream()
                .filter(post -> post.grid() != null
                        || Optional.ofNullable(post.place())
                                .flatMap(directory::place)
                                .filter(area -> area.kind() != Place.Kind.COMPOUND)
                                .isPresent())
                .map(AreaRole::role)
                .filter(title -> roles.holdersOf(title).size() > 1
                        && holdersAt(title, place).equals(Set.of(person)))
                .findFirst();
    }

    /** Returns all rows after the change. Whoever was chosen for other places stays. */
    public Map<String, List<String>> rows() {
        String entry = entry();
        List<@Nullable Place> served = Stream.<@Nullable Place>concat(
                        Stream.of((Place) null), directory.places().stream())
                .filter(each -> !holdersAt(entry, each).isEmpty())
                .toList();
        Predicate<String> elsewhere =
                other -> served.stream().allMatch(each -> holdersAt(other, each).isEmpty());
        Stream<String> kept = routing().chosenFor(kind()).orElse(List.of()).stream()
                .flatMap(other -> elsewhere.test(other)
                        ? Stream.of(other)
                        : roles.holdersOf(other).stream().map(StaffMember::name).filter(elsewhere));
        return rowsWith(Stream.concat(kept, Stream.of(entry)).distinct().toList());
    }

    private String entry() {
        StaffMember member = roles.of(person).get(0).holder();
        if (holdersAt(member.name(), place).contains(person)) {
            return sharedTitle().orElse(member.name());
        }
        // Another compound may have another property company, but the community's staff serve all of them.
        boolean ofCommunity = policy.rules()
                .route(criteria)
                .filter(rule -> rule.level().compareTo(Level.COMMUNITY) < 0)
                .isEmpty();
        return RoleAssignments.nameWithArea(member, place == null || ofCommunity ? null : directory.compoundOf(place));
    }

    private Set<StaffId> holdersAt(String title, @Nullable Place where) {
        return roles.holdersAt(title, RoleAssignments.Reach.OWN_AREA, where, directory)
                .collect(Collectors.toSet());
    }

    private Map<String, List<String>> rowsWith(List<String> row) {
        Map<String, List<String>> rows = new HashMap<>(routing().trades());
        rows.put(kind(), row);
        return rows;
    }

    private Routing routing() {
        return policy.deadlines().routing();
    }
}
