package org.bandeng.ticket.search;

import static org.bandeng.ticket.search.FigureDefinition.count;
import static org.bandeng.ticket.search.FigureDefinition.median;

import java.util.Map;

/**
 * The figures that mean something else for a company. A ticket may come to it late from a steward, and go up to the community when
 * it is late again. The company answers only for the time in between.
 */
final class CompanyFigures {

    static final Map<Figure, FigureDefinition> DEFINITIONS = Map.of(
            Figure.SETTLED,
            count(FigureSource.OPENED, "not t.open and " + FigureSource.holderOf("t") + " = t.company_id"),
            Figure.ON_TIME,
            count(FigureSource.FINISHED, "not " + FigureSource.missedByCompany()),
            Figure.LATE,
            count(FigureSource.MISSED_BY_ORGANISATION, "true"),
            Figure.OVERDUE,
            count(FigureSource.OPEN_NOW, FigureSource.missedByCompany()),
            Figure.UNTIL_ACCEPTED,
            median(FigureSource.LAST_ORGANISATION, "given_at", "taken_at"),
            Figure.UNTIL_RESOLVED,
            median(FigureSource.LAST_ORGANISATION, "given_at", "t.resolved_at"));

    private CompanyFigures() {}
}
