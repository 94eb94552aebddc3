package org.bandeng.data;

/**
 * A statement that can wait for the end of a {@link UnitOfWork}. It reads its values from the table {@code given}, which has one row
 * for each unit that shares the commit. The columns are {@code unit} and the components of a record.
 *
 * @param <R> the record
 */
public final class Write<R extends Record> {

    enum Kind {
        CHECK,
        CHANGE,
        LAST
    }

    final Kind kind;
    final Class<R> type;
    final RowWriter rows;

    /** The statement for {@code write_changes}. */
    final String shared;

    /** The statement for one row. The limit tells the planner so. */
    final String single;

    private Write(Kind kind, Class<R> type, String sql) {
        this.kind = kind;
        this.type = type;
        this.rows = new RowWriter(type, "");
        String rest = sql.strip().replaceFirst("^with ", ", ");
        this.shared = "with given as (select * from " + rows.table() + " where unit <> all($2)) " + rest;
        this.single = "with given as (select * from " + rows.table() + " limit 1) " + rest;
    }

    /** Creates a statement that changes rows and returns nothing. */
    public static <R extends Record> Write<R> change(Class<R> type, String sql) {
        return new Write<>(Kind.CHANGE, type, sql);
    }

    /**
     * Creates a query for each {@code unit} that has decided on outdated rows. It runs before all changes, and should lock what it
     * compares. In an open transaction it is left out, because the caller locks before it reads there.
     */
    public static <R extends Record> Write<R> check(Class<R> type, String sql) {
        return new Write<>(Kind.CHECK, type, sql);
    }

    /** Creates the statement that ends a unit. It selects {@code unit} and a number {@code value} for each given row. */
    public static <R extends Record> Write<R> last(Class<R> type, String sql) {
        return new Write<>(Kind.LAST, type, sql);
    }

    String toJson(R row) {
        return RowWriter.array(json -> rows.write(0, row, json));
    }
}
