package org.bandeng.community;

import java.util.List;
import reactor.core.publisher.Mono;

/** Lets the rows of one feature follow places that are renamed or merged. It runs in the transaction of the change. */
public interface PlaceListener {

    Mono<Void> placesMoved(Moves moves);

    /** A place before and after a change. Its id, its full name or both differ. */
    record Move(Place before, Place after) {}

    /** All moves of one change. Renaming a building also moves its units, because their full names change. */
    record Moves(List<Move> all) {

        /** The moves as the SQL table {@code moved}. It takes {@link #parameters()}. */
        public static final String TABLE =
                " unnest($1::bigint[], $2::bigint[], $3::text[], $4::text[]) moved(old_id, new_id, old_name, new_name) ";

        /** Returns what follows {@code set} to move the places in an array column. It takes {@link #parameters()}. */
        public static String ofArray(String column) {
            return " %1$s = array(select coalesce(new_id, one) from unnest(%1$s) one left join %2$s on old_id = one) where %1$s && $1::bigint[]"
                    .formatted(column, TABLE);
        }

        public Object[] parameters() {
            return new Object[] {
                all.stream().map(move -> move.before.id()).toList(),
                all.stream().map(move -> move.after.id()).toList(),
                all.stream().map(move -> move.before.fullName()).toList(),
                all.stream().map(move -> move.after.fullName()).toList()
            };
        }

        /** Leaves out the places that only have a new name. */
        public Moves merges() {
            return new Moves(all.stream()
                    .filter(move -> !move.before.id().equals(move.after.id()))
                    .toList());
        }
    }
}
