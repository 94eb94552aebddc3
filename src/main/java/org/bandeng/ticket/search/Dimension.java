package org.bandeng.ticket.search;

import org.bandeng.data.Coded;

/** What the rows of a {@link Figure} can be grouped by and narrowed to. */
public enum Dimension implements Coded {
    /** The id of the community that the ticket's estate belongs to now. It is too large to give a confidential ticket away. */
    COMMUNITY("(select :community_keys::jsonb) ->> t.place_id::text"),
    /** The id of the company that answers for the row. A complaint about a company is the community's work. */
    COMPANY("case when not t.about_company then f.company::text end"),
    /** The id of the estate or street. */
    ESTATE(unlessWithheld("(select :estate_keys::jsonb) ->> t.place_id::text")),
    /** The present title of the ticket's script, so that a renamed script stays one group. */
    CATEGORY(unlessWithheld("coalesce((select jsonb_object(:scripts, :titles)) ->> t.category, t.title)")),
    /** The name of the grid. */
    GRID(unlessWithheld("(select :grid_keys::jsonb) ->> t.place_id::text")),
    /** The id of the building. */
    BUILDING(unlessWithheld("(select :building_keys::jsonb) ->> t.place_id::text")),
    /** The id of the staff member for whom the row counts. */
    PERSON("f.person::text"),
    MARK("f.mark::text"),
    /** The ticket's number. */
    NUMBER("t.number::text");

    /** The key of the rows that have no such value, or whose value is withheld. */
    public static final String NONE = "-";

    private final String key;

    Dimension(String value) {
        this.key = "coalesce(%s, '%s')".formatted(value, NONE);
    }

    /** Returns the SQL for the key of a row of a {@link FigureSource}. */
    String key() {
        return key;
    }

    private static String unlessWithheld(String value) {
        return "case when t.category <> all(:secret_categories) and t.number <> all(:secret_numbers::bigint[]) then %s end"
                .formatted(value);
    }
}
