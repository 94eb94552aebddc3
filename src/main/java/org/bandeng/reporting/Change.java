package org.bandeng.reporting;

import java.time.Duration;
import org.bandeng.data.Coded;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Totals;

/** Whether a figure has got better or worse since the period before. A small difference, or one among few cases, is neither. */
public enum Change implements Coded {
    BETTER,
    WORSE,
    NONE;

    /** With fewer, one ticket moves a rate by more than ten points. */
    private static final int FEWEST_CASES = 10;

    private static final int POINTS = 5;
    private static final double TIME_FACTOR = 1.25;

    /** The share of settled tickets always looks worse than before, because older tickets have had more time. So it is not judged. */
    static Change of(Rate rate, Totals now, Totals before) {
        Integer present = rate.of(now);
        Integer earlier = rate.of(before);
        if (rate == Rate.DONE
                || present == null
                || earlier == null
                || hasFewCases(now, before, rate.whole())
                || Math.abs(present - earlier) < POINTS) {
            return NONE;
        }
        return present > earlier ? BETTER : WORSE;
    }

    /** Compares a median time, of which less is better. */
    static Change of(Figure median, Totals now, Totals before) {
        Duration present = now.time(median);
        Duration earlier = before.time(median);
        if (present == null || earlier == null || hasFewCases(now, before, Figure.FINISHED)) {
            return NONE;
        }
        if (earlier.toMinutes() > present.toMinutes() * TIME_FACTOR) {
            return BETTER;
        }
        return present.toMinutes() > earlier.toMinutes() * TIME_FACTOR ? WORSE : NONE;
    }

    private static boolean hasFewCases(Totals now, Totals before, Figure... cases) {
        return Math.min(now.count(cases), before.count(cases)) < FEWEST_CASES;
    }
}
