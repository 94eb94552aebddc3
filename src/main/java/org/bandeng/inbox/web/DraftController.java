package org.bandeng.inbox.web;

import java.time.Clock;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.Sql;
import org.bandeng.web.StaffUser;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

/** Stores unsent staff replies, so they are available later and on other devices. */
@Controller
@RequiredArgsConstructor
class DraftController {

    /** Exceeds the reply limit, so a text that must be shortened is not lost. */
    private static final int MAX_LENGTH = 5_000;

    private final Sql sql;
    private final Clock clock;

    /** The content of the reply field. */
    record DraftForm(@Nullable String text) {}

    @PostMapping("/inbox/residents/{id}/draft")
    @ResponseBody
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> save(@AuthenticationPrincipal StaffUser user, @PathVariable long id, @ModelAttribute DraftForm typed) {
        String text = typed.text() == null ? "" : typed.text();
        if (text.isBlank()) {
            return delete(user.id(), new ResidentId(id));
        }
        return sql.execute(
                """
                        insert into reply_draft (staff_id, resident_id, content, at) values ($1, $2, $3, $4)
                        on conflict (staff_id, resident_id) do update set content = excluded.content, at = excluded.at""", user.id(), id, text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) : text, clock.instant());
    }

    /** Returns the staff member's draft for a resident, or empty if there is none. */
    Mono<String> find(StaffId staff, ResidentId resident) {
        return sql.queryFirst(
                String.class,
                "select content from reply_draft where staff_id = $1 and resident_id = $2",
                staff,
                resident);
    }

    /** Deletes the draft. */
    Mono<Void> delete(StaffId staff, ResidentId resident) {
        return sql.execute("delete from reply_draft where staff_id = $1 and resident_id = $2", staff, resident);
    }
}
