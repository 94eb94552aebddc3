package org.bandeng.data;

import io.r2dbc.spi.Readable;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Runs SQL with the parameters {@code $1}, {@code $2} … and maps rows to records.
 *
 * <p>The component {@code openedAt} is read from the column {@code opened_at}. Enums are stored in lower case, lists as arrays,
 * and ids (records with one component) as their value.
 */
@Component
public class Sql {

    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private final DatabaseClient database;

    Sql(DatabaseClient database) {
        this.database = database;
    }

    /** Returns all rows. The connection is free again before the first row is emitted. */
    public <T> Flux<T> query(Class<T> type, String sql, @Nullable Object... parameters) {
        return Flux.defer(() -> bind(sql, parameters).map(mapper(type)).all()).transform(Rows::readAll);
    }
    /** Returns the first row; empty if there is none. */
    public <T> Mono<T> queryFirst(Class<T> type, String sql, @Nullable Object... parameters) {
        return query(type, sql, parameters).next();
    }
    /** Runs a statement and ignores its result. */
    public Mono<Void> execute(String sql, @Nullable Object... parameters) {
        return Mono.defer(() -> bind(sql, parameters).then());
    }

    /** Runs statements in order, each with the same single parameter. */
    public Mono<Void> executeEach(Object parameter, String... statements) {
        return Flux.just(statements)
                .concatMap(each -> execute(each, new Object[] {parameter}))
                .then();
    }

    private DatabaseClient.GenericExecuteSpec bind(String sql, @Nullable Object... parameters) {
        DatabaseClient.GenericExecuteSpec statement = database.sql(sql);
        for (int i = 0; i < parameters.length; i++) {
            Object value = parameters[i];
            // Without a type PostgreSQL takes that of the column.
            statement = value == null ? statement.bindNull(i, Object.class) : statement.bind(i, toColumn(value));
        }
        return statement;
    }
    /** A list is sent as {@code text[]}; a statement casts it if it needs numbers. */
    private static Object toColumn(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT);
        }
        if (value instanceof Collection<?> values) {
            return values.stream().map(each -> toColumn(each).toString()).toArray(String[]::new);
        }
        return isId(value.getClass())
                ? Objects.requireNonNull(ReflectionUtils.invokeMethod(
                        value.getClass().getRecordComponents()[0].getAccessor(), value))
                : value;
    }

    private static <T> Function<Readable, T> mapper(Class<T> type) {
        if (!type.isRecord() || isId(type)) {
            return row -> type.cast(Objects.requireNonNull(fromColumn(type, stored -> row.get(0, stored))));
        }
        RecordComponent[] components = type.getRecordComponents();
        List<String> columns = Stream.of(components)
                .map(each -> CAPITAL.matcher(each.getName()).replaceAll("_$0").toLowerCase(Locale.ROOT))
                .toList();
        Constructor<T> constructor = BeanUtils.getResolvableConstructor(type);
        return row -> BeanUtils.instantiateClass(
                constructor,
                IntStream.range(0, components.length)
                        .mapToObj(i -> fromColumn(components[i].getType(), stored -> row.get(columns.get(i), stored)))
                        .toArray());
    }

    private static @Nullable Object fromColumn(Class<?> type, Function<Class<?>, @Nullable Object> column) {
        if (!type.isEnum() && !isId(type) && type != List.class) {
            return column.apply(ClassUtils.resolvePrimitiveIfNecessary(type));
        }
        Object value = column.apply(Object.class);
        if (value == null) {
            return null;
        }
        if (value instanceof Object[] array) {
            return List.of(array);
        }
        return type.isEnum()
                ? ObjectUtils.caseInsensitiveValueOf((Enum<?>[]) type.getEnumConstants(), value.toString())
                : BeanUtils.instantiateClass(BeanUtils.getResolvableConstructor(type), value);
    }

    private static boolean isId(Class<?> type) {
        return type.isRecord() && type.getRecordComponents().length == 1;
    }
}
