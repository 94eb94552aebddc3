package org.bandeng.community;

import java.util.List;
import java.util.Map;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.community.settings.Office;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores organisations, the community of each compound and the employer of each colleague, and reads them from memory. */
@Repository
public class OrganisationRepository {
    private final Sql sql;
    private final OfficeSettings office;
    private final DirectoryCache cache;
    private final Mono<Organisations> current;

    OrganisationRepository(Sql sql, OfficeSettings office, DirectoryCache cache) {
        this.sql = sql;
        this.office = office;
        this.cache = cache;
        this.current = cache.cached(Part.STAFF, this::load);
    }

    public Mono<Organisations> current() {
        return current;
    }

    /** Returns the telephone of the office that runs the installation; empty if it is unknown. */
    public String ownPhone() {
        return office.facts().get(office.facts().own().phone());
    }

    /** Returns in whose name a colleague writes to residents; an empty text if it is simply the community. */
    public Mono<String> senderOf(@Nullable StaffId author) {
        return current.map(all ->
                all.employerOf(author).map(Organisation::name).orElseGet(() -> all.isRunByCompany() ? ownName() : ""));
    }

    /** The default office is a community's, so a company that has entered only its name goes by that. */
    private String ownName() {
        return office.office().equals(CommunityProperties.DEFAULT_OFFICE) ? office.name() : office.office();
    }

    private record Link(long id, long organisation) {}

    private Mono<Organisations> load() {
        return sql.query(
                        Organisation.class,
                        "select id, coalesce(name, '') as name, kind, phone, hours, checked from organisation order by id")
                .collectList()
                .flatMap(all -> sql.query(
                                Link.class,
                                "select id, community_id as organisation from place where community_id is not null and not (retired or merged)")
                        .collectMap(link -> new PlaceId(link.id), link -> new OrganisationId(link.organisation))
                        .zipWhen(
                                any -> employers(), (communities, employers) -> snapshot(all, communities, employers)));
    }

    private Mono<Map<StaffId, OrganisationId>> employers() {
        return sql.query(Link.class, "select id, employer_id as organisation from staff where employer_id is not null")
                .collectMap(link -> new StaffId(link.id), link -> new OrganisationId(link.organisation));
    }

    private Organisations snapshot(
            List<Organisation> all, Map<PlaceId, OrganisationId> communities, Map<StaffId, OrganisationId> employers) {
        OrganisationId own = all.stream()
                .filter(each -> each.name().isEmpty())
                .map(Organisation::id)
                .findFirst()
                .orElse(null);
        return new Organisations(
                all.stream().filter(each -> !each.name().isEmpty()).toList(),
                communities,
                employers,
                () -> new Organisations.Own(own, office.office(), office.facts().own() == Office.PROPERTY));
    }

    /** Returns the organisation with this name, and adds it if there is none. An existing one keeps its kind. */
    public Mono<OrganisationId> findOrAdd(String name, Organisation.Kind kind) {
        return current.mapNotNull(all -> all.named(name).map(Organisation::id).orElse(null))
                .switchIfEmpty(sql.queryFirst(OrganisationId.class, """
                                insert into organisation (name, kind) values ($1, $2)
                                on conflict (name) do update set name = excluded.name returning id""", name, kind.code())
                        .delayUntil(added -> cache.changed(Part.PLACES)));
    }

    /** Sets the employers of some colleagues in one statement. */
    public Mono<Void> saveEmployers(Map<StaffId, OrganisationId> employers) {
        return sql.execute("""
                        update staff set employer_id = given.employer
                        from unnest($1::bigint[], $2::bigint[]) given (id, employer)
                        where staff.id = given.id and employer_id is distinct from given.employer""", List.copyOf(employers.keySet()), List.copyOf(employers.values()))
                .then(cache.changed(Part.STAFF));
    }

    /** Sets the communities of some compounds in one statement. */
    public Mono<Void> saveCommunities(Map<PlaceId, OrganisationId> communities) {
        return sql.execute("""
                        update place set community_id = given.community
                        from unnest($1::bigint[], $2::bigint[]) given (id, community)
                        where place.id = given.id and community_id is distinct from given.community""", List.copyOf(communities.keySet()), List.copyOf(communities.values()))
                .then(cache.changed(Part.PLACES));
    }
}
