package org.bandeng.data;

import io.r2dbc.spi.Readable;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Maps a row to a record, or its first column to a simple value.
 *
 * <ul>
 *   <li>The component {@code openedAt} reads the column {@code opened_at}. The component {@code place} also finds {@code place_id}.
 *   <li>Enums are stored in lower case, lists as arrays, and ids (records with one component) as their value.
 *   <li>A nested record reads the same row: {@code waiting.since} reads {@code waiting_since}, or else {@code since}. It is null if its
 *       first component is null.
 * </ul>
 */
interface RowMapper {

    @Nullable Object map(Readable row);

    /** @throws IllegalArgumentException if a component has no column */
    static RowMapper of(Class<?> type, List<String> columns) {
        return isComposite(type) ? composite(type, "", columns) : column(type, 0);
    }

    static String columnOf(RecordComponent component) {
        return component.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    }

    static boolean isComposite(Class<?> type) {
        return type.isRecord() && type.getRecordComponents().length > 1;
    }

    private static RowMapper composite(Class<?> type, String prefix, List<String> columns) {
        Constructor<?> constructor = canonicalConstructor(type);
        List<RowMapper> components = Stream.of(type.getRecordComponents())
                .map(each -> component(each, prefix, columns))
                .toList();
        return row -> {
            @Nullable Object[] values = new Object[components.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = components.get(i).map(row);
                if (values[0] == null && !prefix.isEmpty()) {
                    return null;
                }
            }
            return BeanUtils.instantiateClass(constructor, values);
        };
    }

    private static RowMapper component(RecordComponent component, String prefix, List<String> columns) {
        String name = columnOf(component);
        if (isComposite(component.getType())) {
            return composite(component.getType(), name + "_", columns);
        }
        return Stream.of(prefix + name, name, name + "_id")
                .filter(columns::contains)
                .findFirst()
                .map(found -> column(component.getType(), columns.indexOf(found)))
                .orElseThrow(() -> new IllegalArgumentException("%s needs the column %s, but the query returns %s"
                        .formatted(component.getDeclaringRecord().getSimpleName(), name, columns)));
    }

    private static RowMapper column(Class<?> type, int index) {
        if (type.isEnum()) {
            Enum<?>[] constants = (Enum<?>[]) type.getEnumConstants();
            return converted(
                    index,
                    value -> ObjectUtils.caseInsensitiveValueOf(
                            constants, value.toString().replace('-', '_')));
        }
        if (type.isRecord()) {
            Constructor<?> constructor = canonicalConstructor(type);
            return converted(index, value -> BeanUtils.instantiateClass(constructor, value));
        }
        Class<?> boxed = ClassUtils.resolvePrimitiveIfNecessary(type);
        return type == List.class ? converted(index, array -> List.of((Object[]) array)) : row -> row.get(index, boxed);
    }

    private static RowMapper converted(int index, Function<Object, Object> converter) {
        return row -> Optional.ofNullable(row.get(index)).map(converter).orElse(null);
    }

    private static Constructor<?> canonicalConstructor(Class<?> type) {
        return Objects.requireNonNull(BeanUtils.findPrimaryConstructor(type));
    }
}
