package org.bandeng.ticket.mention;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketId;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Who was called to a ticket by name: {@code @王芳} in a note that is for the staff alone. */
@Repository
public class Mentions {

    private static final Pattern E_MAIL = Pattern.compile("[\\w.+-]+@[\\w-]+\\.\\w");

    private final Sql sql;

    Mentions(Sql sql) {
        this.sql = sql;
    }

    /** Whether a text calls anybody, also by a nickname or a misspelt name; an e-mail address does not. */
    public static boolean isIn(String text) {
        String rest = E_MAIL.matcher(text).replaceAll("");
        // Chinese input methods write the wide one, too.
        return rest.indexOf('@') >= 0 || rest.indexOf('＠') >= 0;
    }

    /**
     * Those of the staff whom a note calls. Names follow each other without blanks, so the longest that fits is meant: with a 王芳 and
     * a 王芳芳, {@code @王芳芳请看} calls the second alone. All who have the same name are called.
     */
    public static List<StaffMember> called(String typed, List<StaffMember> staff) {
        String note = typed.replace('＠', '@');
        List<StaffMember> longestFirst = staff.stream()
                .filter(member -> !member.name().isBlank())
                .sorted(Comparator.comparing(
                        (StaffMember member) -> -member.name().length()))
                .toList();
        List<StaffMember> called = new ArrayList<>();
        for (int at = note.indexOf('@'); at >= 0; at = note.indexOf('@', at + 1)) {
            String rest = note.substring(at + 1);
            String name = longestFirst.stream()
                    .map(StaffMember::name)
                    .filter(rest::startsWith)
                    .findFirst()
                    .orElse("");
            longestFirst.stream()
                    .filter(member -> member.name().equals(name) && !called.contains(member))
                    .forEach(called::add);
        }
        return called;
    }

    /** Notes that somebody was called to a ticket. */
    public Mono<Void> note(TicketId ticket, StaffId called, Instant at) {
        return sql.execute("""
                        insert into ticket_mention (ticket_id, staff_id, at) values ($1, $2, $3)
                        on conflict (staff_id, ticket_id) do update set at = excluded.at""", ticket, called, at);
    }
}
