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
        // The offset keeps the query a lookup for each row. The subquery hides the rows, so that PostgreSQL reuses its
        // plan.
        this.sql = "select found.*, given.unit from " + rows.table().replace("$1::jsonb", "(select $1::jsonb)")
                + ", lateral (" + sql + " offset 0) found";
    }
}
