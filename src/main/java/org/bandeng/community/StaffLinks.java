package org.bandeng.community;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Knows which links between staff and their WeChat lead nowhere, after unfollowing or a change of the official account, and who may
 * invite whom.
 */
@Repository
@RequiredArgsConstructor
public class StaffLinks {

    private final Sql sql;
    private final DirectoryCache cache;
    private final StaffRepository staff;
    private final ScopeRepository scopes;
    private final AreaRoleRepository areaRoles;
    private final PlaceRepository places;
    private final List<ConfidentialMatters> confidential;

    /** Returns the rule that says whom a colleague may invite now; empty if the colleague has left. */
    public Mono<LinkRule> ruleFor(StaffId issuer) {
        // One after the other, because a turn's transaction has one connection.
        return staff.findActive()
                .filter(member -> member.id().equals(issuer))
                .next()
                .flatMap(member -> workAreas()
                        .flatMap(areas -> scopesOfAccounts()
                                .flatMap(known -> unfollowed()
                                        .zipWhen(
                                                _ -> confidants(issuer),
                                                (gone, trusted) ->
                                                        new LinkRule(member, areas, known, gone, trusted)))));
    }

    private Mono<Set<StaffId>> confidants(StaffId issuer) {
        return Flux.fromIterable(confidential)
                .concatMap(matters -> matters.knownToOthersThan(issuer))
                .collect(Collectors.toSet());
    }

    public Mono<WorkAreas> workAreas() {
        return Mono.defer(areaRoles::assignments).zipWhen(_ -> places.directory(), WorkAreas::new);
    }

    private Mono<Map<StaffId, Scope>> scopesOfAccounts() {
        return staff.withAccounts()
                .concatMap(account -> scopes.of(account.id()).map(scope -> Map.entry(account.id(), scope)))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** Returns the staff who have unfollowed the account. Their link works again if they follow before they are erased. */
    public Mono<Set<StaffId>> unfollowed() {
        return sql.query(
                        StaffId.class,
                        "select s.id from staff s join resident r on r.id = s.resident_id where not r.followed")
                .collect(Collectors.toSet());
    }

    /** Sets the links of one account aside, and restores those of another. Repeating it changes nothing. */
    public Mono<Void> switchAccount(String from, String to) {
        return sql.execute("""
                update staff s set former_app_id = $1, former_resident_id = resident_id,
                    resident_id = case when former_app_id = $2 and not exists (
                        select from staff other where other.resident_id = s.former_resident_id and other.id <> s.id)
                        then former_resident_id end
                where (resident_id is not null or former_app_id = $2) and former_app_id is distinct from $1""", from, to).then(cache.changed(Part.STAFF));
    }

    /** Whether a colleague is linked only at another account. */
    public Mono<Boolean> isSetAside(StaffId id) {
        return sql.queryFirst(
                Boolean.class,
                "select resident_id is null and former_resident_id is not null from staff where id = $1",
                id);
    }

    /** Counts the staff who are linked only at another account and have no code to link again. */
    public Mono<Long> countToInviteAgain() {
        return sql.queryFirst(Long.class, """
                select count(*) from staff where resident_id is null and former_resident_id is not null
                    and id not in (select staff_id from link_code)""");
    }
}
