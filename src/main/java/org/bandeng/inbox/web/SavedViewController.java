package org.bandeng.inbox.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.ui.Form;
import org.bandeng.web.StaffUser;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Manages 我的视图: list filters that a staff member saves under a name. */
@Controller
@RequiredArgsConstructor
class SavedViewController {

    private static final int MAX_NAME_LENGTH = 20;
    private static final int MAX_QUERY_LENGTH = 1_000;
    private static final int MAX_VIEWS = 100;

    private final Sql sql;

    /**
     * A saved filter.
     *
     * @param query its URL query string, including the question mark; empty for no filter
     */
    record SavedView(long id, String name, String query) {}

    /** Returns a staff member's views in the order in which they were saved. */
    Flux<SavedView> of(StaffId staff) {
        return sql.query(
                SavedView.class,
                "select id, name, query from saved_view where staff_id = $1 order by id limit $2",
                staff,
                MAX_VIEWS);
    }

    /** Saves the current filter, replacing a view with the same name. */
    @PostMapping("/inbox/views")
    Mono<String> save(Form form) {
        String name = form.value("name");
        String query = form.value("query");
        boolean fits = !name.isEmpty()
                && name.length() <= MAX_NAME_LENGTH
                && query.length() <= MAX_QUERY_LENGTH
                && (query.isEmpty() || query.startsWith("?"));
        return fits
                ? sql.execute("""
                                insert into saved_view (staff_id, name, query) values ($1, $2, $3)
                                on conflict (staff_id, name) do update set query = excluded.query""", form.user().id(), name, query).thenReturn("redirect:/inbox" + query)
                : Mono.just("redirect:/inbox");
    }

    @PostMapping("/inbox/views/{id}/delete")
    Mono<String> delete(@AuthenticationPrincipal StaffUser user, @PathVariable long id) {
        return sql.execute("delete from saved_view where id = $1 and staff_id = $2", id, user.id())
                .thenReturn("redirect:/inbox");
    }
}
