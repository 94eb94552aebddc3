package org.bandeng.community;

import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Decides whether a staff member is responsible for a place. */
@Component
@RequiredArgsConstructor
public class ResponsibilityService {

    private final AreaRoleRepository areaRoles;
    private final ScopeRepository scopes;

    /** Returns whether a staff member is responsible for every place of an area. */
    public Mono<Boolean> isResponsibleForAll(StaffMember member, Area area, PlaceDirectory directory) {
        return area.isEverywhere()
                ? isResponsible(member, null, directory)
                : Flux.fromIterable(area.places())
                        .concatMap(place -> isResponsible(member, place, directory))
                        .all(has -> has);
    }

    /**
     * Checks a steward's area roles, or the scope of any other staff member.
     *
     * @param id null for the whole community or a place outside the directory
     */
    public Mono<Boolean> isResponsible(StaffMember member, @Nullable PlaceId id, PlaceDirectory directory) {
        if (member.role() == StaffMember.Role.STEWARD) {
            Place place = id == null ? null : directory.place(id).orElse(null);
            return areaRoles
                    .assignments()
                    .map(roleAssignments -> roleAssignments.staffCovering(place, directory).stream()
                            .anyMatch(each -> each.id().equals(member.id())));
        }
        return scopes.of(member.id()).map(scope -> scope.isEverywhere() || id != null && scope.contains(id));
    }
}
