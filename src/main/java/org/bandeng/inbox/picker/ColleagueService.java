package org.bandeng.inbox.picker;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

/** Gives an account its view of the staff. All of it comes from memory. */
@Service
@RequiredArgsConstructor
public class ColleagueService {
    private final ScopeRepository scopes;
    private final AreaRoleRepository areaRoles;
    private final PlaceRepository places;
    private final StaffRepository staff;

    public Mono<Colleagues> seenBy(StaffUser user) {
        return Mono.zip(scopes.allWith(user.id()), areaRoles.assignments(), places.directory())
                .map(known -> new Colleagues(user.id(), user.role(), known.getT1(), known.getT2(), known.getT3()));
    }

    /** Finds the colleague whom an address names; empty without an id, or if the user does not know them. */
    public Mono<StaffMember> find(StaffUser user, @Nullable Long id) {
        return Mono.justOrEmpty(id)
                .map(StaffId::new)
                .flatMap(staff::find)
                .filterWhen(member -> seenBy(user).map(known -> known.knows(member)));
    }
}
