package org.bandeng.ticket.routing;

import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.community.AreaRole;
import org.bandeng.community.Place;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.jspecify.annotations.Nullable;

/** Finds who is on duty for an emergency whose estate is in doubt. Pure. */
public record AlarmDuty(AssignmentPolicy policy, Ticket alarm) {

    /** Returns those on duty whose role covers the whole area. */
    public List<StaffMember> ofWholeArea() {
        List<String> titles =
                policy.roles().roles().stream().map(AreaRole::role).distinct().toList();
        LocalDateTime now =
                LocalDateTime.ofInstant(policy.now(), policy.deadlines().zone());
        return policy
                .roles()
                .onDutyFor(
                        titles,
                        RoleAssignments.Reach.OWN_AREA,
                        null,
                        policy.directory(),
                        policy.deadlines().calendar(),
                        now)
                .stream()
                .filter(member -> !RoutingCriteria.of(alarm).isReportedBy(member))
                .toList();
    }

    /** Returns those who would get the alarm if it were at one of these places. */
    public List<StaffId> at(List<Place> candidates) {
        return candidates.stream()
                .flatMap(place -> policy
                        .byRule(new RoutingCriteria(
                                alarm.category(), place.id(), true, false, alarm.summary(), alarm.resident()))
                        .stream())
                .flatMap(decision -> Stream.ofNullable(decision.assignment().assignee()))
                .distinct()
                .toList();
    }

    /** Returns who would get the alarm if it were reported now; nobody if it has no place. */
    public List<StaffId> atItsPlace() {
        return at(place().stream().toList());
    }

    /** Returns the alarm's estate; null if it has none. */
    public @Nullable Place estate() {
        return place().map(policy.directory()::compoundOf).orElse(null);
    }

    /** Returns whether one of a colleague's roles covers the alarm's place. */
    public boolean isInAreaOf(StaffMember member) {
        return policy.roles().staffCovering(place().orElse(null), policy.directory()).stream()
                .anyMatch(each -> each.id().equals(member.id()));
    }

    private Optional<Place> place() {
        return Optional.ofNullable(alarm.place()).flatMap(policy.directory()::place);
    }
}
