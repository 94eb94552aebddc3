package org.bandeng.directory.editor;

import java.util.Collection;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.DirectoryCache;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.community.Organisation;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.PlaceId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Writes organisations and the links to them, inside the caller's transaction. */
@Repository
@RequiredArgsConstructor
class OrganisationStore {

    private final Sql sql;
    private final DirectoryCache cache;

    Mono<Void> add(OrganisationEditor.Details details) {
        return sql.execute(
                "insert into organisation (name, kind, phone, hours) values ($1, $2, $3, $4)",
                details.name(),
                details.kind(),
                details.phone(),
                details.hours());
    }

    /** Places follow a new name by their foreign key. The history of tickets keeps the name of its time. */
    Mono<Void> update(OrganisationId id, OrganisationEditor.Details details) {
        return sql.execute(
                        "update organisation set name = $2, kind = $3, phone = $4, hours = $5, checked = true where id = $1",
                        id,
                        details.name(),
                        details.kind(),
                        details.phone(),
                        details.hours())
                .then(sql.execute(
                        "update ticket set office = $2 where organisation_id = $1 and office <> $2",
                        id,
                        details.name()))
                .then(details.kind() == Organisation.Kind.COMPANY ? noteAsCompany(id) : Mono.empty());
    }

    /** A company that the update has taken for another kind must see the tickets that it holds. */
    private Mono<Void> noteAsCompany(OrganisationId id) {
        return sql.execute(
                "update ticket set company_id = $1 where organisation_id = $1 and company_id is null and not about_company",
                id);
    }

    Mono<Void> confirmAll() {
        return sql.execute("update organisation set checked = true where not checked");
    }

    /** Returns false if the history of a ticket has it. Any other reference violates a foreign key. */
    Mono<Boolean> delete(OrganisationId id) {
        return sql.update(
                        "delete from organisation where id = $1 and not exists (select from ticket_event where organisation_id = $1)",
                        id)
                .map(rows -> rows > 0);
    }

    Mono<Void> setEmployer(Collection<StaffId> staff, @Nullable OrganisationId employer) {
        return sql.execute("update staff set employer_id = $2 where id = any($1::bigint[])", staff, employer)
                .then(cache.changed(Part.STAFF));
    }

    Mono<Void> setCommunity(PlaceId compound, @Nullable OrganisationId community) {
        return sql.execute("update place set community_id = $2 where id = $1", compound, community);
    }

    Mono<Void> setOffice(PlaceId compound, @Nullable String office) {
        return sql.execute("update place set office = $2 where id = $1", compound, office);
    }

    /** The areas of accounts stay, because an account without an area sees the whole community. */
    Mono<Void> removeCompanies(Estate estate, List<Organisation> companies) {
        PlaceId compound = estate.compound().id();
        return sql.execute(
                        "update place set office = null where id in (select places_within($1)) and office = any($2::text[])",
                        compound,
                        companies.stream().map(Organisation::name).toList())
                .then(sql.execute(
                        """
                        delete from post where (place_id in (select places_within($1)) or grid_id = any($2::bigint[]))
                            and staff_id in (select id from staff where employer_id = any($3::bigint[]))""",
                        compound,
                        estate.ownGrids(),
                        companies.stream().map(Organisation::id).toList()));
    }
}
