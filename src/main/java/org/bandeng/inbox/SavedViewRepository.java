package org.bandeng.inbox;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores the list filters that staff save under a name. */
@Repository
@RequiredArgsConstructor
public class SavedViewRepository {

    private static final int MAX_VIEWS = 100;

    private final Sql sql;

    /**
     * A saved filter.
     *
     * @param query its URL query string, including the question mark; empty for no filter
     */
    public record SavedView(long id, String name, String query) {}

    /** Returns a staff member's first hundred views, oldest first. */
    public Flux<SavedView> of(StaffId staff) {
        return sql.query(
                SavedView.class, "select * from saved_view where staff_id = $1 order by id limit $2", staff, MAX_VIEWS);
    }

    /** Saves a view. It replaces the member's view of the same name. */
    public Mono<Void> save(StaffId staff, String name, String query) {
        return sql.execute("""
                insert into saved_view (staff_id, name, query) values ($1, $2, $3)
                on conflict (staff_id, name) do update set query = excluded.query""", staff, name, query);
    }

    /** Deletes a view if it belongs to this staff member. */
    public Mono<Void> delete(StaffId staff, long id) {
        return sql.execute("delete from saved_view where id = $1 and staff_id = $2", id, staff);
    }
}
