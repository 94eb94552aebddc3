package org.bandeng.ticket.staff;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.data.Sql;
import org.bandeng.ticket.TicketId;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Parses and stores mentions of colleagues in private notes, such as {@code @王芳}. */
@Repository
@RequiredArgsConstructor
public class Mentions {

    private static final Pattern E_MAIL = Pattern.compile("[\\w.+-]+@[\\w-]+\\.\\w");

    private final Sql sql;

    /** Returns whether the text contains a mention, even of a nickname or misspelt name. E-mail addresses do not count. */
    public static boolean containsMention(String text) {
        String rest = E_MAIL.matcher(text).replaceAll("");
        // Chinese input methods also produce the full-width sign.
        return rest.indexOf('@') >= 0 || rest.indexOf('＠') >= 0;
    }

    /** Returns a text that residents will read. Throws {@link MentionException} if it contains a mention. */
    public static String requireNone(String text) {
        if (containsMention(text)) {
            throw new MentionException();
        }
        return text;
    }

    /**
     * Returns the staff mentioned in a note. No space ends a name, so the longest match wins: {@code @王芳芳请看} mentions 王芳芳, not
     * 王芳. All staff with that name are returned.
     */
    public static List<StaffMember> mentionedIn(String typed, List<StaffMember> staff) {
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

    /** Records that a staff member was mentioned on a ticket. */
    public Mono<Void> save(TicketId ticket, StaffId called, Instant at) {
        return sql.execute("""
                        insert into ticket_mention (ticket_id, staff_id, at) values ($1, $2, $3)
                        on conflict (staff_id, ticket_id) do update set at = excluded.at""", ticket, called, at);
    }
}
