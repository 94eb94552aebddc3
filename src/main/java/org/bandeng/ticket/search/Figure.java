package org.bandeng.ticket.search;

import org.bandeng.data.Coded;
import org.bandeng.ticket.survey.SurveyService;

/**
 * What statistics measure. Each figure is one query for its rows, which are tickets or surveys. The count and the list behind
 * it both read that query, so they cannot differ. A row belongs to the period in which the thing happened that it counts.
 */
public enum Figure implements Coded {
    /** 新登记: the tickets that were opened in the period. */
    OPENED(tickets("t.opened_at", "true")),
    /** Those of them that are open now. */
    STILL_OPEN(tickets("t.opened_at", "t.open")),
    /** Those of them that are resolved now. */
    SETTLED(tickets("t.opened_at", "not t.open")),
    /** 期内办结: the tickets that were last resolved in the period, whenever they were opened. */
    FINISHED(tickets("t.resolved_at", "not t.open")),
    /** Those of them that never missed a deadline. */
    ON_TIME(tickets("t.resolved_at", "not t.open and t.late_since is null")),
    /** The tickets that missed their first deadline in the period. */
    LATE(tickets("first_missed(t, :now)", "(t.open or t.late_since >= :from and t.late_since < :until)")),
    /** The finished tickets that missed no deadline in the hands of the person who finished them. */
    KEPT(tickets("t.resolved_at", """
            not t.open and (t.late_since is null
                or not exists (select from (%s) missed where holder is not distinct from t.assignee_id))""".formatted(Parts.MISSED))),
    /** The tickets that missed a deadline, once for each person who held them at such a time. */
    MISSED(rows(
            "own.at, own.holder as person",
            ", lateral (select holder, min(due) as at from (%s) missed group by holder) own".formatted(Parts.MISSED),
            Parts.COUNTED + " and first_missed(t, :now) is not null"
                    + " and (t.open or t.late_since < :until and t.updated_at >= :from) and " + within("own.at"))),

    /** The median time from opening to the first acceptance, of the tickets that were opened in the period. */
    UNTIL_ACCEPTED(OPENED.rows, "", "accepted_at - opened_at"),
    /** The median time from opening to the last resolution, of the finished tickets. */
    UNTIL_RESOLVED(FINISHED.rows, "", "resolved_at - opened_at"),
    /** Like {@link #UNTIL_RESOLVED}, from when the person who finished it got the ticket until they accepted it. */
    OWN_UNTIL_ACCEPTED(FINISHED.rows, Parts.LAST_HANDS, "taken_at - given_at"),
    /** Like {@link #UNTIL_RESOLVED}, from when the person who finished it got the ticket. */
    OWN_UNTIL_RESOLVED(FINISHED.rows, Parts.LAST_HANDS, "resolved_at - given_at"),

    /** The tickets that are open now, whatever the period. */
    OPEN_NOW(openNow("true")),
    /** Those of them that have missed a deadline. */
    OVERDUE(openNow("first_missed(t, :now) is not null")),
    AGE_DAY(age("< 1")),
    AGE_THREE_DAYS(age("between 1 and 2")),
    AGE_WEEK(age("between 3 and 6")),
    AGE_TWO_WEEKS(age("between 7 and 13")),
    AGE_LONGER(age(">= 14")),

    /** The surveys about the resolutions of the period. Each counts for the person whose resolution it asks about. */
    ASKED(surveys("true")),
    /** Those of them that have a mark. */
    RATED(surveys("s.score is not null")),
    /** Those with a good mark. */
    SATISFIED(surveys("s.score >= " + Figure.LOWEST_GOOD_MARK)),
    /** Those with a neutral or a low mark. */
    UNSATISFIED(surveys("s.score < " + Figure.LOWEST_GOOD_MARK)),
    /** Those with a remark. */
    REMARKED(surveys("s.score is not null and s.comment <> ''")),
    /** Those with a mark that can reopen the ticket. */
    LOW(surveys("s.score <= " + Figure.HIGHEST_LOW_MARK)),
    /** The first low mark of each resident on each ticket. */
    UNHAPPY(surveys(Parts.FIRST_LOW_MARK)),
    /** Those of them whose resident's last mark on the ticket is good. */
    WON_BACK(surveys(Parts.FIRST_LOW_MARK + """
             and (select score from survey o where o.ticket_id = t.id and o.resident_id = s.resident_id and score is not null
                order by id desc limit 1) >=\s""" + Figure.LOWEST_GOOD_MARK));

    public static final int LOWEST_GOOD_MARK = 4;

    /** The SQL for a ticket {@code t}. After an emergency, the neutral mark is low too. */
    static final String HIGHEST_LOW_MARK = "(" + SurveyService.LOW + " + t.urgent::int)";

    private final String rows;
    private final String measure;
    private final String join;

    Figure(String rows) {
        this.rows = rows;
        this.join = "";
        this.measure = "count(*)::float8";
    }

    Figure(String rows, String join, String duration) {
        this.rows = rows;
        this.join = join;
        this.measure = "percentile_cont(0.5) within group (order by date_part('epoch', %s))".formatted(duration);
    }

    /** Returns whether its rows are surveys rather than tickets. */
    public boolean countsSurveys() {
        return compareTo(ASKED) >= 0;
    }

    /** Returns whether it tells how things stand now, so that the period plays no part. */
    public boolean isAboutNow() {
        return compareTo(OPEN_NOW) >= 0 && !countsSurveys();
    }

    /** Returns its rows as a table {@code f}. */
    String source() {
        return "(" + rows + ") f" + join;
    }

    /** Returns the aggregate of its rows: their number, or a time in seconds. */
    String measure() {
        return measure;
    }

    private static String tickets(String at, String condition) {
        return rows(
                at + " as at, t.assignee_id as person", "", Parts.COUNTED + " and " + condition + " and " + within(at));
    }

    private static String openNow(String condition) {
        return rows("t.opened_at as at, t.assignee_id as person", "", "t.open and " + condition);
    }

    private static String age(String days) {
        return openNow("extract(day from :now - t.opened_at) " + days);
    }

    private static String rows(String timeAndPerson, String join, String condition) {
        return "select t.id, %s, null::int as mark, %s from ticket t%s where %s"
                .formatted(Parts.TICKET, timeAndPerson, join, condition);
    }

    /** A mark still counts if its ticket is reopened and then withdrawn or merged. */
    private static String surveys(String condition) {
        return """
                select s.id, %s, s.score as mark, s.asked_at as at, s.resolver_id as person
                from survey s join ticket t on t.id = s.ticket_id where %s and %s""".formatted(Parts.TICKET, condition, within("s.asked_at"));
    }

    private static String within(String time) {
        return time + " >= :from and " + time + " < :until";
    }

    /** The constants cannot read the enum's own static fields, which are set after them. */
    private static final class Parts {

        static final String TICKET =
                "t.number, t.category, t.title, t.place_id, t.opened_at, t.accepted_at, t.resolved_at";

        static final String COUNTED = "t.status not in ('withdrawn', 'merged')";

        /** Each deadline that a ticket {@code t} has missed, and who held the ticket just before. Old histories lack deadlines. */
        static final String MISSED = """
                select due, (select assignee_id from ticket_event h where h.ticket_id = t.id and h.at < due order by version desc limit 1) as holder
                from (select first_missed(t, :now) as due union select due_at
                    from (select status, due_at, coalesce(lead(at) over (order by version), :now) as ended from ticket_event where ticket_id = t.id) e
                    where status in ('opened', 'dispatched', 'accepted', 'in_progress') and due_at <= ended) deadlines""";

        /** When the last assignee of a row {@code f} got the ticket, and when they accepted it. */
        static final String LAST_HANDS = """
                , lateral (select min(e.at) as given_at, min(e.at) filter (where type = 'accept') as taken_at from ticket_event e
                    where e.ticket_id = f.id and e.version > (select coalesce(max(version), -1) from ticket_event o
                        where o.ticket_id = f.id and o.assignee_id is distinct from f.person)) hands""";

        static final String FIRST_LOW_MARK = """
                s.score <= %1$s and not exists (select from survey o
                    where o.ticket_id = t.id and o.resident_id = s.resident_id and o.id < s.id and o.score <= %1$s)""".formatted(HIGHEST_LOW_MARK);
    }
}
