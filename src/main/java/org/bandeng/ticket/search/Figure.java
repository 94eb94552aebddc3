package org.bandeng.ticket.search;

import org.bandeng.data.Coded;
import org.bandeng.ticket.survey.SurveyService;

/**
 * What statistics measure. A figure is a condition on tickets or surveys. The count and the list behind it both use that
 * condition, so they cannot differ.
 */
public enum Figure implements Coded {
    /** 新登记: the tickets that were opened in the period. */
    OPENED(FigureSource.OPENED, "true"),
    /** Those of them that are open now. */
    STILL_OPEN(FigureSource.OPENED, "t.open"),
    /** Those of them that are resolved now. */
    SETTLED(FigureSource.OPENED, "not t.open"),
    /** 期内办结: the tickets that were last resolved in the period, whenever they were opened. */
    FINISHED(FigureSource.FINISHED, "true"),
    /** Those of them that never missed a deadline. */
    ON_TIME(FigureSource.FINISHED, "t.late_since is null"),
    /** The tickets that missed their first deadline in the period. */
    LATE(FigureSource.LATE, "true"),
    /** The finished tickets that missed no deadline in the hands of the person who finished them. */
    KEPT(
            FigureSource.FINISHED,
            "(t.late_since is null or not exists (select from (%s) missed where holder is not distinct from t.assignee_id))"
                    .formatted(FigureSource.missedDeadlines())),
    /** The tickets that missed a deadline, once for each person who held them at such a time. */
    MISSED(FigureSource.MISSED, "true"),

    /** The median time from opening to the first acceptance, of the tickets that were opened in the period. */
    UNTIL_ACCEPTED(FigureSource.OPENED, "t.opened_at", "t.accepted_at"),
    /** The median time from opening to the last resolution, of the finished tickets. */
    UNTIL_RESOLVED(FigureSource.FINISHED, "t.opened_at", "t.resolved_at"),
    /** The median time from when the person who finished a ticket got it until they accepted it. */
    OWN_UNTIL_ACCEPTED(FigureSource.LAST_HANDS, "given_at", "taken_at"),
    /** The median time from when the person who finished a ticket got it until they resolved it. */
    OWN_UNTIL_RESOLVED(FigureSource.LAST_HANDS, "given_at", "t.resolved_at"),

    /** The tickets that are open now. The period does not limit them. */
    OPEN_NOW(FigureSource.OPEN_NOW, "true"),
    /** Those of them that have missed a deadline. */
    OVERDUE(FigureSource.OPEN_NOW, "first_missed(t, :now) is not null"),
    AGE_DAY(FigureSource.OPEN_NOW, days("< 1")),
    AGE_THREE_DAYS(FigureSource.OPEN_NOW, days("between 1 and 2")),
    AGE_WEEK(FigureSource.OPEN_NOW, days("between 3 and 6")),
    AGE_TWO_WEEKS(FigureSource.OPEN_NOW, days("between 7 and 13")),
    AGE_LONGER(FigureSource.OPEN_NOW, days(">= 14")),

    /** The surveys about the resolutions of the period. Each counts for the person whose resolution it asks about. */
    ASKED(FigureSource.SURVEYS, "true"),
    /** Those of them that were answered, with a mark or by saying that it is not fixed. */
    ANSWERED(FigureSource.SURVEYS, "(s.score is not null or s.answered_at is not null)"),
    /** Those that have a mark. */
    RATED(FigureSource.SURVEYS, "s.score is not null"),
    /** Those with a good mark. */
    SATISFIED(FigureSource.SURVEYS, "s.score >= " + Figure.LOWEST_GOOD_MARK),
    /** All other answers. */
    UNSATISFIED(
            FigureSource.SURVEYS,
            "coalesce(s.score < %d, s.answered_at is not null)".formatted(Figure.LOWEST_GOOD_MARK)),
    /** The answers with words. */
    REMARKED(FigureSource.SURVEYS, "s.comment <> ''"),
    /** The answers that can reopen the ticket. */
    LOW(FigureSource.SURVEYS, isLow("s")),
    /** The first such answer of each resident on each ticket. */
    UNHAPPY(FigureSource.SURVEYS, LOW.definition.condition() + """
             and not exists (select from survey o where o.ticket_id = t.id and o.resident_id = s.resident_id and o.id < s.id and %s)""".formatted(isLow("o"))),
    /** Those of them whose resident's last answer on the ticket is a good mark. */
    WON_BACK(FigureSource.SURVEYS, UNHAPPY.definition.condition() + """
             and (select score from survey o where o.ticket_id = t.id and o.resident_id = s.resident_id and answered_at is not null
                order by id desc limit 1) >=\s""" + Figure.LOWEST_GOOD_MARK);

    public static final int LOWEST_GOOD_MARK = 4;

    @SuppressWarnings("ImmutableEnumChecker") // A record of texts and a constant.
    private final FigureDefinition definition;

    private final boolean count;

    Figure(FigureSource source, String condition) {
        this.definition = FigureDefinition.count(source, condition);
        this.count = true;
    }

    Figure(FigureSource source, String start, String end) {
        this.definition = FigureDefinition.median(source, start, end);
        this.count = false;
    }

    /** Returns whether its rows are surveys rather than tickets. */
    public boolean countsSurveys() {
        return definition.source() == FigureSource.SURVEYS;
    }

    /** Returns whether it tells how things stand now, so that the period plays no part. */
    public boolean isAboutNow() {
        return definition.source() == FigureSource.OPEN_NOW;
    }

    /** Returns whether it counts rows, which can be listed, rather than measuring a time. */
    public boolean isCount() {
        return count;
    }

    /** Returns what it means for these rows. */
    FigureDefinition in(Selection selection) {
        return selection.isOfCompanies() ? CompanyFigures.DEFINITIONS.getOrDefault(this, definition) : definition;
    }

    /** Returns the SQL from {@code from} to the end of the conditions. */
    String rowsOf(Selection selection) {
        return in(selection).rowsOf(selection);
    }

    /** Returns the SQL for a survey of a ticket {@code t}. After an emergency, the neutral mark is low too. */
    static String isLow(String survey) {
        return "coalesce(%1$s.score <= %2$d + t.urgent::int, %1$s.answered_at is not null)"
                .formatted(survey, SurveyService.LOW);
    }

    private static String days(String range) {
        return "extract(day from :now - t.opened_at) " + range;
    }
}
