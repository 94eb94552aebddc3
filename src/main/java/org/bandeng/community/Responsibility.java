package org.bandeng.community;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Whether what happens at a place is somebody's business. */
@Component
public class Responsibility {

    private final AreaRoles areaRoles;
    private final Scopes scopes;

    Responsibility(AreaRoles areaRoles, Scopes scopes) {
        this.areaRoles = areaRoles;
        this.scopes = scopes;
    }

    /**
     * A steward has what their area roles reach, somebody with a desk what they see of the community.
     *
     * @param id null: the whole community, or nowhere in the directory
     */
    public Mono<Boolean> has(StaffMember member, @Nullable PlaceId id, PlaceDirectory directory) {
        if (member.role() == StaffMember.Role.STEWARD) {
            Place place = id == null ? null : directory.place(id).orElse(null);
            return areaRoles.crew().map(roleAssignments -> roleAssignments.around(place, directory).stream()
                    .anyMatch(each -> each.id().equals(member.id())));
        }
        return scopes.of(member.id()).map(scope -> scope.isEverywhere() || id != null && scope.contains(id));
    }
}
