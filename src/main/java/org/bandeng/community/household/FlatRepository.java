package org.bandeng.community.household;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.MoveAwayListener;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceListener;
import org.bandeng.community.ResidentId;
import org.bandeng.community.Scope;
import org.bandeng.data.PersonalDataStore;
import org.bandeng.data.Sql;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores flats, and which residents staff have confirmed in them. */
@Repository
@RequiredArgsConstructor
public class FlatRepository implements PersonalDataStore, PlaceListener, MoveAwayListener {

    private static final String CLAIMS = """
            select id, name, home_id, home_room, followed, coalesce(phone_hash, '') as phone_hash, flat_id as confirmed_flat,
                coalesce(name_hash, '') as name_hash
            from resident left join flat_confirmation on resident_id = id
            where home_id is not null and ($1 or home_id = any($2))""";

    private final Sql sql;

    public Mono<Flat> find(long id) {
        return sql.queryFirst(Flat.class, "select * from flat where id = $1", id);
    }

    public Mono<Flat> find(FlatAddress address) {
        return sql.queryFirst(
                Flat.class, "select * from flat where door_id = $1 and room = $2", address.door(), address.room());
    }

    /** Returns the flats in a scope, by door and room. */
    Flux<Flat> within(Scope scope) {
        return sql.query(
                Flat.class,
                "select * from flat where $1 or door_id = any($2) order by door_id, length(room), room",
                scope.isEverywhere(),
                scope.ids());
    }

    public Mono<Long> count(List<PlaceId> doors) {
        return sql.queryFirst(Long.class, "select count(*) from flat where door_id = any($1::bigint[])", doors);
    }

    /** Returns the number of flats of each door that has any. */
    public Mono<Map<PlaceId, Long>> countByDoor() {
        return sql.query(DoorCount.class, "select door_id, count(*) as flats from flat group by door_id")
                .collectMap(DoorCount::door, DoorCount::flats);
    }

    private record DoorCount(PlaceId door, long flats) {}

    /**
     * Returns whether the office has listed all flats of the door, and this one is not among them. A list with only rooms such as
     * 东户 proves nothing, because no resident can give the bot such an address.
     */
    public Mono<Boolean> isKnownNotToExist(FlatAddress address) {
        return sql.queryFirst(
                Boolean.class,
                "select coalesce(bool_or(in_full_list and room ~ $3) and not bool_or(room = $2), false) from flat where door_id = $1",
                address.door(),
                address.room(),
                FlatAddress.SPOKEN_ROOM);
    }

    /**
     * Adds the flats that are missing, and returns their number.
     *
     * @param fullList whether their doors have no other flats
     */
    public Mono<Long> add(Collection<FlatAddress> addresses, boolean fullList) {
        return sql.queryFirst(
                Long.class,
                """
                with given as (select distinct * from unnest($1::bigint[], $2::text[]) address(door_id, room)),
                    known as (update flat set in_full_list = true where $3 and (door_id, room) in (table given)),
                    added as (insert into flat (door_id, room, in_full_list) select *, $3 from given on conflict do nothing returning id)
                select count(*) from added""",
                addresses.stream().map(FlatAddress::door).toList(),
                addresses.stream().map(FlatAddress::room).toList(),
                fullList);
    }

    /** Deletes flats with their occupants and confirmations. */
    public Mono<Void> delete(List<Long> ids) {
        return sql.execute("delete from flat where id = any($1::bigint[])", ids);
    }

    /** Returns the residents who say that they live in a scope. */
    Flux<HomeClaim> claimsWithin(Scope scope) {
        return sql.query(HomeClaim.class, CLAIMS + " order by id", scope.isEverywhere(), scope.ids());
    }

    /**
     * Returns the claims that a telephone number or staff may have verified.
     *
     * @param residents whose; null for everybody's
     */
    Flux<HomeClaim> verifiableClaims(@Nullable List<ResidentId> residents, Scope scope) {
        String all = CLAIMS + " and (phone_hash is not null or flat_id is not null)";
        return residents == null
                ? sql.query(HomeClaim.class, all, scope.isEverywhere(), scope.ids())
                : sql.query(
                        HomeClaim.class,
                        all + " and id = any($3::bigint[])",
                        scope.isEverywhere(),
                        scope.ids(),
                        residents);
    }

    Flux<Flat> at(List<FlatAddress> addresses) {
        return sql.query(
                Flat.class,
                "select * from flat where (door_id, room) in (select * from unnest($1::bigint[], $2::text[]))",
                addresses.stream().map(FlatAddress::door).toList(),
                addresses.stream().map(FlatAddress::room).toList());
    }

    Mono<Void> confirm(ResidentId resident, Flat flat, String nameHash) {
        return sql.execute("""
                insert into flat_confirmation select id, $2, $3 from resident where id = $1 and erased_at is null for share
                on conflict (resident_id) do update set flat_id = excluded.flat_id, name_hash = excluded.name_hash""", resident, flat.id(), nameHash);
    }

    public Mono<Void> withdrawConfirmation(ResidentId resident) {
        return erase(resident.value());
    }

    @Override
    public Mono<Void> movedAway(ResidentId resident) {
        return withdrawConfirmation(resident);
    }

    /** The register stays: it is the office's own record, and anybody can type a neighbour's address and number. */
    @Override
    public Mono<Void> erase(long residentId) {
        return sql.execute("delete from flat_confirmation where resident_id = $1", residentId);
    }

    /** A room that both doors have becomes one flat, with the occupants of both. */
    @Override
    public Mono<Void> placesMoved(Moves moves) {
        String twins = "with twins as (select s.id as source, t.id as target from" + Moves.TABLE
                + "join flat s on s.door_id = old_id join flat t on t.door_id = new_id and t.room = s.room) ";
        return Flux.just(
                        "insert into flat (door_id, room, in_full_list) select new_id, room, bool_or(in_full_list) from flat,"
                                + Moves.TABLE + """
                                where door_id = old_id group by new_id, room
                                on conflict (door_id, room) do update set in_full_list = flat.in_full_list or excluded.in_full_list""",
                        twins + "update flat_occupant set flat_id = target from twins where flat_id = source",
                        twins + "update flat_confirmation set flat_id = target from twins where flat_id = source",
                        "delete from flat using" + Moves.TABLE + "where door_id = old_id")
                .concatMap(statement -> sql.execute(statement, moves.merges().parameters()))
                .then();
    }
}
