package org.bandeng.data;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Values for a statement that is too long for numbered parameters. {@code :name} reads the value with that name. */
public final class SqlParameters {

    private static final Pattern NAME = Pattern.compile("(?<!:):(\\w+)");
    private static final Map<Class<?>, RowWriter> WRITERS = new ConcurrentHashMap<>();

    private final Map<String, @Nullable Object> values = new HashMap<>();

    /** Takes a record's components under the names of {@link RowWriter}: {@code openedAt} is {@code :opened_at}. */
    public static SqlParameters of(Record row) {
        SqlParameters parameters = new SqlParameters();
        WRITERS.computeIfAbsent(row.getClass(), type -> new RowWriter(type, "")).addTo(parameters, row);
        return parameters;
    }

    /** Adds or replaces a value and returns this object. */
    public SqlParameters with(String name, @Nullable Object value) {
        values.put(name, value);
        return this;
    }

    /** Returns only the values that a statement names, because the driver refuses others. */
    Map<String, Object> usedBy(String sql) {
        Map<String, Object> used = new HashMap<>();
        NAME.matcher(sql)
                .results()
                .map(match -> match.group(1))
                .filter(values::containsKey)
                .forEach(name -> used.put(name, Sql.toColumn(values.get(name))));
        return used;
    }
}
