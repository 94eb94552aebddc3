package org.bandeng.ticket.search;

/**
 * The rows from which several figures are counted in one pass. Each has its ticket as {@code t}. Its {@code f} has the id of the
 * ticket or survey, the time by which it belongs to a period, the person for whom it counts, and the mark.
 */
enum FigureSource {
    /** The tickets that were opened in the period. */
    OPENED(tickets("t.opened_at"), FigureSource.COUNTED + within("t.opened_at")),
    /** The tickets that were last resolved in it, and are not open again. */
    FINISHED(tickets("t.resolved_at"), FigureSource.COUNTED + " and not t.open" + within("t.resolved_at")),
    /** The same, with when their last assignee got them and accepted them. A reopening gives them the ticket anew. */
    LAST_HANDS(FINISHED.tables + """
            , lateral (select min(e.at) as given_at, min(e.at) filter (where type = 'accept') as taken_at from ticket_event e
                where e.ticket_id = t.id and e.version > coalesce((
                    select version - (type = 'reopen' and assignee_id is not distinct from t.assignee_id)::int from ticket_event o
                    where o.ticket_id = t.id and o.at <= t.resolved_at and (o.assignee_id is distinct from t.assignee_id or o.type = 'reopen')
                    order by o.version desc limit 1), 0)) hands""", FINISHED.condition),
    /** The tickets that missed their first deadline in it. */
    LATE(
            tickets("first_missed(t, :now)"),
            FigureSource.COUNTED + " and (t.open or t.late_since >= :from and t.late_since < :until)" + within("f.at")),
    /** A ticket once for each person who held it when a deadline passed, at the first such time. */
    MISSED(
            """
            ticket t, lateral (select t.id, min(due) as at, holder as person, null::int as mark from (%s) missed group by holder) f""".formatted(FigureSource.MISSED_DEADLINES),
            FigureSource.COUNTED
                    + " and first_missed(t, :now) is not null and (t.open or t.late_since < :until and t.updated_at >= :from)"
                    + within("f.at")),
    /** The tickets that are open now. The period does not limit them. */
    OPEN_NOW(tickets("t.opened_at"), "t.open"),
    /** The surveys about the resolutions of the period, as {@code s}. A mark still counts if its ticket is withdrawn or merged later. */
    SURVEYS("""
            survey s join ticket t on t.id = s.ticket_id,
                lateral (select s.id, s.asked_at as at, s.resolver_id as person, s.score as mark) f""", "true" + within("s.asked_at"));

    /** Each deadline that a ticket {@code t} has missed, and who held the ticket just before. Old histories lack deadlines, and a
     * change of the calendar may have forgiven early ones. */
    static final String MISSED_DEADLINES = """
            select due, (select assignee_id from ticket_event h where h.ticket_id = t.id and h.at < due order by version desc limit 1) as holder
            from (select first_missed(t, :now) as due union select due_at
                from (select status, due_at, coalesce(lead(at) over (order by version), :now) as ended from ticket_event where ticket_id = t.id) e
                where status in ('opened', 'dispatched', 'accepted', 'in_progress') and due_at between first_missed(t, :now) and ended) deadlines""";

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

    private static String tickets(String at) {
        return "ticket t, lateral (select t.id, %s as at, t.assignee_id as person, null::int as mark) f".formatted(at);
    }

    private static String within(String time) {
        return " and " + time + " >= :from and " + time + " < :until";
    }
}
