package org.bandeng.data;

import java.io.StringWriter;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes records as JSON rows for {@code jsonb_to_recordset}, with the names that {@link RowMapper} reads: {@code openedAt} is {@code
 * opened_at}, and {@code waiting.since} is {@code waiting_since}.
 */
final class RowWriter {

    private static final Map<Class<?>, String> TYPES = Map.of(
            String.class,
            "text",
            Long.class,
            "bigint",
            Integer.class,
            "int",
            Boolean.class,
            "boolean",
            Instant.class,
            "timestamptz",
            List.class,
            "text[]");

    private final List<Column> columns;

    private record Column(
            String name, Method accessor, @Nullable RowWriter nested) {}

    RowWriter(Class<?> type, String prefix) {
        this.columns = Stream.of(type.getRecordComponents())
                .map(component -> {
                    String name = RowMapper.columnOf(component);
                    Class<?> inner = component.getType();
                    ReflectionUtils.makeAccessible(component.getAccessor());
                    return new Column(
                            prefix + name,
                            component.getAccessor(),
                            RowMapper.isComposite(inner) ? new RowWriter(inner, name + "_") : null);
                })
                .toList();
    }

    /** Returns the JSON array whose elements the caller writes. */
    static String array(Consumer<JsonGenerator> elements) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JsonMapper.shared().createGenerator(text)) {
            json.writeStartArray();
            elements.accept(json);
            json.writeEndArray();
        }
        return text.toString();
    }

    /** Returns the SQL that turns the parameter {@code $1} into the table {@code given}. */
    String table() {
        return "jsonb_to_recordset($1::jsonb) as given (unit int, " + definitions() + ")";
    }

    private String definitions() {
        return columns.stream()
                .map(column -> column.nested == null
                        ? column.name + " " + typeOf(column.accessor.getReturnType())
                        : column.nested.definitions())
                .collect(Collectors.joining(", "));
    }

    private static String typeOf(Class<?> type) {
        if (type.isRecord()) {
            return typeOf(type.getRecordComponents()[0].getType());
        }
        return Objects.requireNonNull(
                TYPES.get(type.isEnum() ? String.class : ClassUtils.resolvePrimitiveIfNecessary(type)),
                () -> "No column can hold " + type);
    }

    /** Adds each column as a parameter. All columns of a missing record are null. */
    void addTo(SqlParameters parameters, @Nullable Object row) {
        for (Column column : columns) {
            Object value = row == null ? null : ReflectionUtils.invokeMethod(column.accessor, row);
            if (column.nested == null) {
                parameters.with(column.name, value);
            } else {
                column.nested.addTo(parameters, value);
            }
        }
    }

    /** Writes one row. The unit tells the rows of one caller from those of others. */
    void write(int unit, Object row, JsonGenerator json) {
        json.writeStartObject().writeNumberProperty("unit", unit);
        writeColumns(row, json);
        json.writeEndObject();
    }

    private void writeColumns(Object row, JsonGenerator json) {
        for (Column column : columns) {
            Object value = ReflectionUtils.invokeMethod(column.accessor, row);
            if (value == null) {
                continue;
            }
            if (column.nested != null) {
                column.nested.writeColumns(value, json);
                continue;
            }
            Object plain = Sql.toColumn(value);
            if (plain instanceof String[] list) {
                json.writeName(column.name).writeArray(list, 0, list.length);
            } else {
                json.writeStringProperty(column.name, plain.toString());
            }
        }
    }
}
