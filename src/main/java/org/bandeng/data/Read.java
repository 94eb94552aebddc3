package org.bandeng.data;

/**
 * A query that concurrent units of work share. It reads its values from the row {@code given}, whose columns are the components of a
 * record. It does not see what its own {@link UnitOfWork} has not yet stored.
 *
 * @param <P> the record of values
 * @param <T> a row of the result
 */
public final class Read<P extends Record, T> {

    final Class<T> result;
    final RowWriter rows;
    final String sql;

    public Read(Class<P> values, Class<T> result, String sql) {
        this.result = result;
        this.rows = new RowWriter(values, "");
        // The offset keeps the query a lookup for each row.
        // Planning takes longer than the lookups. PostgreSQL reuses a plan only if it looks cheaper than the
        // first ones, made for given values and smaller tables. So the subquery hides the values, and the limit,
        // which cuts nothing, is a parameter: an unknown limit divides the estimated cost by ten.
        this.sql = "select found.*, given.unit from " + rows.table().replace("$1::jsonb", "(select $1::jsonb)")
                + ", lateral (" + sql + " offset 0) found limit $2";
    }
}
