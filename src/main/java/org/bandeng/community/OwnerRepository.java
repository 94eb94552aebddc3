package org.bandeng.community;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bandeng.community.PlaceListener.Moves;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.Office;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores the facts of estates and organisations, and reads them from memory. */
@Repository
public class OwnerRepository implements PlaceListener {

    private final Sql sql;
    private final DirectoryCache cache;
    private final Mono<Owners> current;

    private record Row(@Nullable PlaceId placeId, @Nullable OrganisationId organisationId, String code, String value) {}

    OwnerRepository(Sql sql, DirectoryCache cache, PlaceRepository places, OrganisationRepository organisations) {
        this.sql = sql;
        this.cache = cache;
        this.current = cache.cached(
                DirectoryCache.Part.STAFF,
                () -> places.directory()
                        .flatMap(directory -> organisations
                                .current()
                                .flatMap(all -> load().map(facts -> new Owners(directory, all, facts)))));
    }

    public Mono<Owners> current() {
        return current;
    }

    private Mono<Map<Owner, Map<Fact, String>>> load() {
        return sql.query(Row.class, "select place_id, organisation_id, code, value from fact")
                .collect(Collectors.groupingBy(
                        row -> new Owner(row.placeId, row.organisationId),
                        Collectors.toMap(row -> Fact.withCode(row.code), Row::value)));
    }

    /** Changes some facts of an estate or organisation, inside the caller's transaction. An empty value deletes one. */
    public Mono<Void> saveFacts(Owner owner, Map<Fact, String> values) {
        return current.flatMapMany(owners -> {
                    Optional<Fact> phone = owners.officeOf(owner).map(Office::phone);
                    return Flux.fromIterable(values.entrySet())
                            .concatMap(each -> phone.equals(Optional.of(each.getKey()))
                                    ? sql.execute(
                                            "update organisation set phone = $2 where id = $1",
                                            owner.organisation(),
                                            each.getValue())
                                    : save(owner, each.getKey(), each.getValue()));
                })
                .then(cache.changed(DirectoryCache.Part.STAFF));
    }

    private Mono<Void> save(Owner owner, Fact fact, String value) {
        return value.isEmpty()
                ? sql.execute(
                        "delete from fact where (place_id = $1 or organisation_id = $2) and code = $3",
                        owner.estate(),
                        owner.organisation(),
                        fact.code())
                : sql.execute(
                        """
                        insert into fact (place_id, organisation_id, code, value) values ($1, $2, $3, $4)
                        on conflict (%s, code) do update set value = excluded.value""".formatted(owner.estate() == null ? "organisation_id" : "place_id"),
                        owner.estate(),
                        owner.organisation(),
                        fact.code(),
                        value);
    }

    /** The estate that remains keeps its own facts, and gets those that only the other one had. */
    @Override
    public Mono<Void> placesMoved(Moves moves) {
        return sql.execute(
                "update fact f set place_id = new_id from" + Moves.TABLE
                        + "where place_id = old_id and not exists (select from fact where place_id = new_id and code = f.code)",
                moves.merges().parameters());
    }
}
