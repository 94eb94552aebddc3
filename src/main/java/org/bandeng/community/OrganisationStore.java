package org.bandeng.community;

import java.util.Collection;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Writes organisations and the links to them, inside the caller's transaction. */
@Repository
@RequiredArgsConstructor
public class OrganisationStore {

    private final Sql sql;
    private final DirectoryCache cache;
    private final List<OrganisationListener> listeners;

    public Mono<Void> add(String name, Organisation.Kind kind, String phone, String hours) {
        return sql.execute(
                "insert into organisation (name, kind, phone, hours) values ($1, $2, $3, $4)",
                name,
                kind,
                phone,
                hours);
    }

    /** Places follow a new name by their foreign key. */
    public Mono<Void> update(Organisation changed) {
        return sql.execute(
                        "update organisation set name = $2, kind = $3, phone = $4, hours = $5, checked = true where id = $1",
                        changed.id(),
                        changed.name(),
                        changed.kind(),
                        changed.phone(),
                        changed.hours())
                .thenMany(Flux.fromIterable(listeners).concatMap(listener -> listener.organisationChanged(changed)))
                .then();
    }

    public Mono<Void> confirmAll() {
        return sql.execute("update organisation set checked = true where not checked");
    }

    /** Returns false if it is gone. A place, a colleague or a ticket that has it violates a foreign key. */
    public Mono<Boolean> delete(OrganisationId id) {
        return sql.update("delete from organisation where id = $1", id).map(rows -> rows > 0);
    }

    public Mono<Void> setEmployer(Collection<StaffId> staff, @Nullable OrganisationId employer) {
        return sql.execute("update staff set employer_id = $2 where id = any($1::bigint[])", staff, employer)
                .then(cache.changed(Part.STAFF));
    }

    public Mono<Void> setCommunity(PlaceId compound, @Nullable OrganisationId community) {
        return sql.execute("update place set community_id = $2 where id = $1", compound, community);
    }

    public Mono<Void> setOffice(PlaceId compound, @Nullable String office) {
        return sql.execute("update place set office = $2 where id = $1", compound, office);
    }

    /** The areas of accounts stay, because an account without an area sees the whole community. */
    public Mono<Void> removeCompanies(PlaceId compound, Collection<GridId> ownGrids, List<Organisation> companies) {
        return sql.execute(
                        "update place set office = null where id in (select places_within($1)) and office = any($2::text[])",
                        compound,
                        companies.stream().map(Organisation::name).toList())
                .then(sql.execute(
                        """
                        delete from post where (place_id in (select places_within($1)) or grid_id = any($2::bigint[]))
                            and staff_id in (select id from staff where employer_id = any($3::bigint[]))""",
                        compound,
                        ownGrids,
                        companies.stream().map(Organisation::id).toList()));
    }

    /** Takes an office off some places, and returns its id. The list is empty if no organisation has this name. */
    public Mono<List<Long>> detach(String office, List<Long> places) {
        return sql.execute(
                        "update place set office = null where id = any($1::bigint[]) and office = $2", places, office)
                .then(sql.query(Long.class, "select id from organisation where name = $1", office)
                        .collectList());
    }
}
