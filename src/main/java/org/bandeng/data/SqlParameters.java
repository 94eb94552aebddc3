package org.bandeng.data;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Values for a statement that is too long for numbered parameters. {@code :name} reads the value with that name. */
public final class SqlParameters {

    final Map<String, @Nullable Object> values = new HashMap<>();

    /** Adds a value and returns this object. */
    public SqlParameters with(String name, @Nullable Object value) {
        values.put(name, value);
        return this;
    }
}
