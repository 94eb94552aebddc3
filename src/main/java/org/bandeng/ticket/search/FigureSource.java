package org.bandeng.ticket.search;

/**
 * The rows from which several figures are counted in one pass. Each has its ticket as {@code t}. Its {@code f} has the id of the
 * ticket or survey, the time by which it belongs to a period, the person and the organisation for whom it counts, and the mark.
 */
enum FigureSource {
    /** The tickets that were opened in the period. */
    OPENED(tickets("t.opened_at", answerable()), FigureSource.COUNTED + within("t.opened_at")),
    /** The tickets that were last resolved in it, and are not open again. */
    FINISHED(
            tickets("t.resolved_at", holderOf("t")),
            FigureSource.COUNTED + " and not t.open" + within("t.resolved_at")),
    /** The same, with when their last assignee got them and accepted them. */
    LAST_HANDS(FINISHED.tables + hands("o.assignee_id", "t.assignee_id"), FINISHED.condition),
    /** The same, with when their last organisation got them and one of its people accepted them. */
    LAST_ORGANISATION(FINISHED.tables + hands(holderOf("o"), holderOf("t")), FINISHED.condition),
    /** The tickets that missed their first deadline in it. */
    LATE(
            tickets("first_missed(t, :now)", "null::bigint"),
            FigureSource.COUNTED + " and (t.open or t.late_since >= :from and t.late_since < :until)" + within("f.at")),
    /** A ticket once for each person who held it when a deadline passed, at the first such time. */
    MISSED(
            missed("holder"),
            FigureSource.COUNTED
                    + " and first_missed(t, :now) is not null and (t.open or t.late_since < :until and t.updated_at >= :from)"
                    + within("f.at")),
    /** The same for each organisation. */
    MISSED_BY_ORGANISATION(missed("organisation"), MISSED.condition),
    /** The tickets that are open now. The period does not limit them. */
    OPEN_NOW(tickets("t.opened_at", answerable()), "t.open"),
    /** The surveys about the resolutions of the period, as {@code s}. A mark still counts if its ticket is withdrawn or merged later. */
    SURVEYS("""
            survey s join ticket t on t.id = s.ticket_id,
                lateral (select s.id, s.asked_at as at, s.resolver_id as person, s.score as mark,
                    (select %s from ticket_event h where h.ticket_id = t.id and h.type = 'resolve' and h.at <= s.asked_at
                     order by version desc limit 1) as company) f""".formatted(holderOf("h")), "true" + within("s.asked_at"));

    private static final String COUNTED = "t.status not in ('withdrawn', 'merged')";

    private final String tables;
    private final String condition;

    FigureSource(String tables, String condition) {
        this.tables = tables;
        this.condition = condition;
    }

    /** Returns the SQL from {@code from} to the end of the conditions. */
    String rowsOf(Selection selection) {
        return " from " + tables + " where " + condition + " and " + selection.condition();
    }

    /**
     * Returns the SQL for each deadline that a ticket {@code t} has missed, and the person and the organisation that held the ticket just
     * before. Old histories lack deadlines, and a change of the calendar may have forgiven early ones.
     */
    static String missedDeadlines() {
        String before = "from ticket_event h where h.ticket_id = t.id and h.at < due order by version desc limit 1";
        return """
            select due, (select assignee_id %1$s) as holder, (select %2$s %1$s) as organisation
            from (select first_missed(t, :now) as due union select due_at
                from (select status, due_at, coalesce(lead(at) over (order by version), :now) as ended from ticket_event where ticket_id = t.id) e
                where status in ('opened', 'dispatched', 'accepted', 'in_progress') and due_at between first_missed(t, :now) and ended) deadlines""".formatted(before, holderOf("h"));
    }

    /** Returns the SQL for whether a deadline of a ticket {@code t} has passed in the hands of its company. */
    static String missedByCompany() {
        return "(first_missed(t, :now) is not null and exists (select from (%s) missed where organisation = t.company_id))"
                .formatted(missedDeadlines());
    }

    /** Returns the SQL for the organisation of a ticket or an event. Older histories name only the level. */
    static String holderOf(String row) {
        return "coalesce(%1$s.organisation_id, case when %1$s.level = 'compound' then t.company_id end)".formatted(row);
    }

    /** A company does not answer for a ticket that left it in time, such as one that was never its business. */
    private static String answerable() {
        return "case when %s = t.company_id or %s then t.company_id end".formatted(holderOf("t"), missedByCompany());
    }

    private static String tickets(String at, String company) {
        return "ticket t, lateral (select t.id, %s as at, t.assignee_id as person, %s as company, null::int as mark) f"
                .formatted(at, company);
    }

    private static String missed(String by) {
        return """
            ticket t, lateral (select t.id, min(due) as at, (array_agg(holder order by due))[1] as person,
                (array_agg(organisation order by due))[1] as company, null::int as mark from (%s) missed group by %s) f""".formatted(missedDeadlines(), by);
    }

    /** A reopening gives the last holder the ticket anew. The holder of an earlier event {@code o} is {@code then}. */
    private static String hands(String then, String last) {
        return """
            , lateral (select min(e.at) as given_at, min(e.at) filter (where type = 'accept') as taken_at from ticket_event e
                where e.ticket_id = t.id and e.version > coalesce((
                    select version - (type = 'reopen' and %1$s is not distinct from %2$s)::int from ticket_event o
                    where o.ticket_id = t.id and o.at <= t.resolved_at and (%1$s is distinct from %2$s or o.type = 'reopen')
                    order by o.version desc limit 1), 0)) hands""".formatted(then, last);
    }

    private static String within(String time) {
        return " and " + time + " >= :from and " + time + " < :until";
    }
}
