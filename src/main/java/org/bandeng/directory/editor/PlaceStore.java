package org.bandeng.directory.editor;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.DirectoryCache;
import org.bandeng.community.DirectoryCache.Part;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceListener.Moves;
import org.bandeng.data.Sql;
import org.bandeng.data.ValidationException;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Writes places and what the community itself keeps about them, inside the caller's transaction. */
@Repository
@RequiredArgsConstructor
class PlaceStore {

    private final Sql sql;
    private final DirectoryCache cache;

    /** Keeps other changes of the directory out until the transaction ends. Readers and new tickets do not wait. */
    Mono<Void> lock() {
        return sql.execute("lock table place in share row exclusive mode").then(cache.changed(Part.PLACES));
    }

    /** Adds a place to each parent, which is 0 for a compound. Fails if a place of another kind has one of the names. */
    Mono<Void> add(List<PlaceId> parents, Place.Kind kind, List<String> names) {
        return sql.update("""
                        insert into place (parent_id, kind, name) select nullif(parent, 0), $2, name
                        from unnest($1::bigint[], $3::text[]) given(parent, name)
                        on conflict do nothing""", parents, kind, names)
                .doOnNext(added -> ValidationException.require(added == names.size(), "name-taken", ""))
                .then();
    }

    Mono<Void> rename(PlaceId place, String name) {
        return sql.execute(
                "update place set name = $2, former_names = array_append(array_remove(former_names, $2), name) where id = $1",
                place,
                name);
    }

    Mono<Void> moveInto(PlaceId place, PlaceId parent) {
        return sql.execute("update place set parent_id = $2 where id = $1", place, parent);
    }

    /** The target keeps its own facts and takes those that it lacks. The source gives up its name, so that it can be used again. */
    Mono<Void> merge(PlaceId source, PlaceId target) {
        return sql.execute("""
                        update place t set former_names = t.former_names || s.former_names || s.aliases || s.name,
                            office = coalesce(t.office, s.office), grid_id = coalesce(t.grid_id, s.grid_id),
                            longitude = coalesce(t.longitude, s.longitude), latitude = coalesce(t.latitude, s.latitude),
                            community_id = coalesce(t.community_id, s.community_id), retired = t.retired and s.retired
                        from place s where s.id = $1 and t.id = $2""", source, target)
                .then(sql.execute("update place set parent_id = $2 where parent_id = $1 and merged", source, target))
                .then(sql.execute(
                        "update place set merged = true, parent_id = $2, name = name || '#' || id where id = $1",
                        source,
                        target));
    }

    /** Moves homes, responsibilities and the areas of accounts. Whoever had both places keeps the row of the target. */
    Mono<Void> movePeople(Moves moves) {
        return Flux.just(
                        "update resident set home_id = new_id from" + Moves.TABLE + "where home_id = old_id",
                        "insert into post (staff_id, role, place_id, rank, duty) select staff_id, role, new_id, rank, duty from post,"
                                + Moves.TABLE + "where place_id = old_id on conflict do nothing",
                        "delete from post using" + Moves.TABLE + "where place_id = old_id",
                        "insert into staff_scope (staff_id, place_id) select staff_id, new_id from staff_scope,"
                                + Moves.TABLE + "where place_id = old_id on conflict do nothing",
                        "delete from staff_scope using" + Moves.TABLE + "where place_id = old_id")
                .concatMap(statement -> sql.execute(statement, moves.merges().parameters()))
                .then();
    }

    /** The areas of accounts stay, because an account without an area sees the whole community. */
    Mono<Void> retire(PlaceId place) {
        return sql.executeEach(
                place,
                "update resident set home_id = null, home_room = '' where home_id in (select places_within($1))",
                "delete from post where place_id in (select places_within($1))",
                "delete from flat where door_id in (select places_within($1))",
                "update place set retired = true where id = $1");
    }

    Mono<Void> restore(PlaceId place) {
        return sql.execute("update place set retired = false where id = $1", place);
    }

    Mono<PlaceEditor.Usage> usage(PlaceId place) {
        return sql.queryFirst(PlaceEditor.Usage.class, """
                with inside as (select places_within($1) as id)
                select (select count(*) from resident where home_id in (table inside)) as residents,
                    (select count(*) from post where place_id in (table inside)) as roles,
                    (select count(*) from flat where door_id in (table inside)) as flats,
                    (select count(*) from flat_occupant o join flat f on f.id = o.flat_id where door_id in (table inside)) as occupants""", place);
    }
}
