package org.bandeng.ticket.search;

/**
 * The SQL of a {@link Figure}.
 *
 * @param condition which rows of the source it is about
 * @param measure its value in a group of the source's rows: a number or a time in seconds, and null for no rows
 */
record FigureDefinition(FigureSource source, String condition, String measure) {

    static FigureDefinition count(FigureSource source, String condition) {
        return new FigureDefinition(
                source, condition, "nullif(count(*) filter (where %s), 0)::float8".formatted(condition));
    }

    static FigureDefinition median(FigureSource source, String start, String end) {
        return new FigureDefinition(
                source,
                "true",
                "percentile_cont(0.5) within group (order by date_part('epoch', %s - %s))".formatted(end, start));
    }

    /** Returns the SQL from {@code from} to the end of the conditions. */
    String rowsOf(Selection selection) {
        return source.rowsOf(selection) + " and " + condition;
    }
}
