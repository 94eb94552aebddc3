package org.bandeng.community;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores area roles and reads them from memory. */
@Repository
public class AreaRoleRepository {

    private static final String ACTIVE_ROLES = """
            select s.id, coalesce(s.username, '') as username, s.name, s.role, r.id as we_chat,
                case when s.wecom_user is not null then s.stand_in_id end as we_com, p.role as post, p.place_id, p.grid_id, p.rank, p.duty
            from post p join staff s on s.id = p.staff_id left join resident r on r.id = s.resident_id and r.followed
            where s.left_at is null
            """;

    private final Sql sql;
    private final StaffContacts contacts;
    private final DirectoryCache cache;
    private final Mono<RoleAssignments> current;

    AreaRoleRepository(
            Sql sql,
            StaffContacts contacts,
            DirectoryCache cache,
            Workload workload,
            ScopeRepository scopes,
            LeaveRepository leaves,
            OrganisationRepository organisations) {
        this.sql = sql;
        this.contacts = contacts;
        this.cache = cache;
        this.current = cache.cached(
                Part.STAFF,
                () -> load().flatMap(posts -> scopesOf(posts, scopes)
                        .flatMap(seen -> leaves.all()
                                .zipWhen(
                                        any -> organisations.current(),
                                        (away, known) -> new RoleAssignments(posts, workload, seen, away, known)))));
    }

    private static Mono<Map<StaffId, Scope>> scopesOf(List<AreaRole> posts, ScopeRepository scopes) {
        return Flux.fromIterable(posts)
                .filter(post ->
                        post.place() != null && !post.holder().username().isEmpty())
                .map(post -> post.holder().id())
                .distinct()
                .concatMap(holder -> scopes.of(holder).map(scope -> Map.entry(holder, scope)))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** Returns the area roles of all active staff. */
    public Mono<RoleAssignments> assignments() {
        return current;
    }

    /**
     * Checks in the database that somebody is active, is not on leave, and has the roles and duty hours that the cache shows. If
     * not, it invalidates the cache.
     *
     * <p>A leave or deactivation then waits for the caller's transaction, and so finds the ticket to pass on. One that is under way
     * gives false at once: it locks tickets too, so waiting for it could deadlock.
     */
    public Mono<Boolean> lockIfAvailable(StaffId staff, Instant now) {
        return current.flatMap(cached -> sql.query(Row.class, ACTIVE_ROLES + """
                        and s.id = $1 and (s.away_until is null or s.away_until <= $2)
                        order by p.id for share of s skip locked""", staff, now)
                        .map(Row::toRole)
                        .collectList()
                        .map(stored -> !stored.isEmpty() && stored.equals(cached.of(staff))))
                .delayUntil(available -> available ? Mono.empty() : refresh());
    }

    /** Invalidates the cache on subscription. */
    public Mono<Void> refresh() {
        return Mono.fromRunnable(this::invalidateCache);
    }

    /** Invalidates the cache. */
    public void invalidateCache() {
        cache.invalidate(Part.STAFF);
    }

    /**
     * Returns the area roles of active staff as rows of a people file.
     *
     * @param ownOffice the name of the office that runs the installation
     */
    public Flux<PeopleFile.Row> exportRows(String ownOffice) {
        return sql.query(Exported.class, """
                        with recursive place_name as (
                            select id, name as full_name from place where parent_id is null
                            union all
                            select p.id, n.full_name || p.name from place p join place_name n on n.id = p.parent_id),
                        grid_name as (
                            select id, name as full_name from grid where parent_id is null
                            union all
                            select g.id, n.full_name || $1 || g.name from grid g join grid_name n on n.id = g.parent_id)
                        select coalesce(s.code, s.username, s.name) as code, s.name, p.role,
                            coalesce(pn.full_name, gn.full_name, '') as scope, p.rank, p.duty, s.phone,
                            coalesce((select coalesce(name, $2) from organisation where id = s.employer_id), '') as employer
                        from post p join staff s on s.id = p.staff_id
                            left join place_name pn on pn.id = p.place_id left join grid_name gn on gn.id = p.grid_id
                        where s.left_at is null order by s.id, p.id""", Grid.SEPARATOR, ownOffice)
                .map(row -> new PeopleFile.Row(
                        row.code,
                        row.name,
                        row.role,
                        row.scope,
                        row.rank,
                        DutyHours.forExport(row.duty),
                        contacts.decrypt(row.phone),
                        row.employer));
    }

    private record Exported(
            String code,
            String name,
            String role,
            String scope,
            int rank,
            String duty,
            @Nullable ByteBuffer phone,
            String employer) {}

    private Mono<List<AreaRole>> load() {
        return sql.query(Row.class, ACTIVE_ROLES + "order by p.id")
                .map(Row::toRole)
                .collectList();
    }

    private record Row(
            StaffMember holder,
            String post,
            @Nullable PlaceId place,
            @Nullable GridId grid,
            int rank,
            String duty) {
        AreaRole toRole() {
            return new AreaRole(
                    holder,
                    post,
                    place,
                    grid,
                    rank,
                    BusinessCalendar.parseDutyHours(duty).orElseGet(BusinessCalendar::alwaysOpen));
        }
    }
}
