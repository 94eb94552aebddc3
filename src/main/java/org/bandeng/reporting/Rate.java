package org.bandeng.reporting;

import java.util.List;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Totals;
import org.jspecify.annotations.Nullable;

/** A share of two counts. Pure. */
public enum Rate {
    /** 办结率. */
    DONE(Figure.SETTLED, Figure.OPENED),
    /** 按时率. Over all periods, a ticket counts once: when it is finished on time, or when it first misses a deadline. */
    ON_TIME(Figure.ON_TIME, Figure.ON_TIME, Figure.LATE),
    /** 按时率 of a person, who answers only for the deadlines that passed in their hands. */
    OWN_ON_TIME(Figure.KEPT, Figure.KEPT, Figure.MISSED),
    /** 满意率. */
    SATISFIED(Figure.SATISFIED, Figure.RATED),
    /** 评价率. */
    ANSWERED(Figure.ANSWERED, Figure.ASKED),
    /** The unhappy residents who were satisfied in the end. */
    WON_BACK(Figure.WON_BACK, Figure.UNHAPPY);

    private static final double ALL = 100.0;

    private final Figure part;

    @SuppressWarnings("ImmutableEnumChecker") // The list cannot be changed.
    private final List<Figure> whole;

    Rate(Figure part, Figure... whole) {
        this.part = part;
        this.whole = List.of(whole);
    }

    Figure part() {
        return part;
    }

    Figure[] whole() {
        return whole.toArray(Figure[]::new);
    }

    /** Returns the rounded percentage; null if the whole is empty. */
    public @Nullable Integer of(Totals totals) {
        return percent(totals.count(part), totals.count(whole()));
    }

    static @Nullable Integer percent(long part, long whole) {
        return whole == 0 ? null : (int) Math.round(part * ALL / whole);
    }
}
