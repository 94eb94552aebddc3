package org.bandeng.visit;

import java.time.Duration;
import java.time.Instant;
import org.bandeng.community.StaffId;

/**
 * What a colleague said about a recipient beyond "seen" or "no answer", such as 发烧了.
 *
 * @param worrying false only for good news, which may come with a fault in the home
 */
public record Remark(long visitId, StaffId staffId, String words, Instant at, boolean worrying) {

    /** 见到人了 ends a visit, but not a fever. */
    private static final Duration CURRENT_FOR = Duration.ofDays(1);

    /** Whether it still needs attention: its visit is open, or it is less than a day old and no pause has answered it. */
    public boolean isCurrent(Visit visit, Instant now) {
        return worrying
                && (!visit.isOver() || (visit.status() != Visit.Status.PAUSED && now.isBefore(at.plus(CURRENT_FOR))));
    }
}
