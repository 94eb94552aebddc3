package org.bandeng.poll;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.PlaceListener;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Moves polls and their voters with their places, so that a home does not get a second vote under the new name. */
@Component
@RequiredArgsConstructor
class PollPlaceListener implements PlaceListener {

    /** The result of a closed poll stays as it was published. */
    private static final String OPEN = " and b.poll_id in (select id from poll where not closed)";

    private final Sql sql;

    @Override
    public Mono<Void> placesMoved(Moves moves) {
        return renameOrigins(moves).then(movePolls(moves.merges()));
    }

    /** A survey's ballot names a building, and a named one a home. */
    private Mono<Void> renameOrigins(Moves moves) {
        return sql.execute(
                "update poll_ballot b set origin = new_name || substr(origin, length(old_name) + 1) from" + Moves.TABLE
                        + """
                where (origin = old_name or starts_with(origin, old_name) and b.id in (
                    select ballot_id from poll_voter where starts_with(household, old_id || ':')))""" + OPEN,
                moves.parameters());
    }

    /** If a home has voted under both names, both ballots stay: each voter was told that theirs counts. */
    private Mono<Void> movePolls(Moves merges) {
        return sql.execute(
                        "update poll set place_id = new_id from" + Moves.TABLE + "where place_id = old_id",
                        merges.parameters())
                .then(sql.execute("update poll set" + Moves.ofArray("further_place_ids"), merges.parameters()))
                .then(sql.execute("""
                        with keys as (select distinct on (poll_id, new_key) poll_id, household as old_key,
                                new_id || substr(household, strpos(household, ':')) as new_key
                            from poll_voter,""" + Moves.TABLE + """
                            where split_part(household, ':', 1) = old_id::text order by poll_id, new_key, at)
                        update poll_voter v set household = new_key from keys k where v.poll_id = k.poll_id and v.household = old_key
                            and not exists (select from poll_voter where poll_id = k.poll_id and household = new_key)""", merges.parameters()));
    }
}
