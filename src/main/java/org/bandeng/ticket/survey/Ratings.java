package org.bandeng.ticket.survey;

import java.util.List;
import org.bandeng.community.StaffId;
import org.jspecify.annotations.Nullable;

/**
 * The ratings of one ticket, from its reporter and its followers.
 *
 * @param all the ratings by resolution and then in the order in which they were given, also those from before a reopening
 * @param mark the one figure for a list: the lowest of each resident's latest rating, so that no content neighbour hides a complaint
 */
public record Ratings(List<Rating> all, int mark) {

    /** The SQL for {@link #mark} of a ticket {@code t}; null if it has no rating. */
    public static final String MARK = """
            (select min(score) from (select distinct on (resident_id) score from survey
                where ticket_id = t.id and score is not null order by resident_id, id desc) latest)""";

    /** A score, and the person whose resolution was rated; null if that is unknown. */
    public record Rating(int score, @Nullable StaffId resolver) {}

    public List<Integer> scores() {
        return all.stream().map(Rating::score).toList();
    }
}
