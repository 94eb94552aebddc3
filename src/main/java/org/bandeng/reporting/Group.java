package org.bandeng.reporting;

import java.util.List;
import lombok.With;
import org.bandeng.reporting.Block.Cell;
import org.bandeng.reporting.Block.Value;
import org.bandeng.ticket.search.Figure;
import org.bandeng.ticket.search.Totals;

/**
 * The figures of one row of a table or one bar of a chart, with the query that has counted them. Pure.
 *
 * @param name empty if it has none
 */
@With
record Group(String name, FigureQuery query, Totals totals) {

    long count(Figure figure) {
        return totals.count(figure);
    }

    /** Returns a count, linked to its rows if there are any. */
    Cell cell(Figure... figures) {
        long count = totals.count(figures);
        return new Cell(String.valueOf(count), count == 0 ? "" : query.link(figures), List.of());
    }

    /** Returns a rate with its two counts. */
    Cell cell(Rate rate) {
        Integer percent = rate.of(totals);
        return percent == null
                ? Cell.of(ReportWording.UNKNOWN)
                : new Cell(percent + "%", "", List.of(cell(rate.part()), cell(rate.whole())));
    }

    Value bar(Figure figure) {
        return new Value(count(figure), cell(figure));
    }
}
