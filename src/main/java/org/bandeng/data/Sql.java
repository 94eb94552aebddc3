package org.bandeng.data;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.r2dbc.spi.ColumnMetadata;
import io.r2dbc.spi.Parameters;
import io.r2dbc.spi.RowMetadata;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Component;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Runs SQL with the parameters {@code $1}, {@code $2} … or with one {@link SqlParameters}. {@link RowMapper} describes how rows become
 * records. Each string is sent as {@link WellFormedText}.
 */
@Component
@RequiredArgsConstructor
public class Sql {

    /** The JDK creates the components of a record anew for each call. */
    private static final Map<Class<?>, Method> ACCESSORS = new ConcurrentHashMap<>();

    private final Cache<Query, RowMapper> mappers =
            Caffeine.newBuilder().maximumSize(1_000).build();

    private final Map<Read<?, ?>, Batcher<Record, Record, Collection<Object>>> readers = new ConcurrentHashMap<>();
    private final DatabaseClient database;
    private final StoreTimeouts timeouts;

    private record Query(Class<?> type, String sql) {}

    /** Returns all rows. The connection is free again before the first row is emitted. */
    public <T> Flux<T> query(Class<T> type, String sql, @Nullable Object... parameters) {
        return stream(type, sql, parameters).collectList().flatMapIterable(rows -> rows);
    }

    /**
     * Emits rows as they arrive, for large results. The query keeps its connection meanwhile: a subscriber that runs SQL for each row
     * can wait for a connection for ever.
     */
    public <T> Flux<T> stream(Class<T> type, String sql, @Nullable Object... parameters) {
        return UnitOfWork.afterChanges(() -> bind(sql, parameters)
                .map((row, metadata) -> type.cast(
                        Objects.requireNonNull(mapper(type, sql, metadata).map(row))))
                .all());
    }

    private RowMapper mapper(Class<?> type, String sql, RowMetadata metadata) {
        return mappers.get(
                new Query(type, sql),
                query -> RowMapper.of(
                        type,
                        metadata.getColumnMetadatas().stream()
                                .map(ColumnMetadata::getName)
                                .toList()));
    }

    /** Runs a statement and returns the number of changed rows. */
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return UnitOfWork.afterChanges(() -> bind(sql, parameters).fetch().rowsUpdated())
                .singleOrEmpty();
    }
    /** Returns the first row; empty if there is none. */
    public <T> Mono<T> queryFirst(Class<T> type, String sql, @Nullable Object... parameters) {
        return query(type, sql, parameters).next();
    }
    /** Runs a statement and ignores its result. */
    public Mono<Void> execute(String sql, @Nullable Object... parameters) {
        return UnitOfWork.afterChanges(() -> bind(sql, parameters).then()).then();
    }

    /** Runs statements in order, each with the same single parameter. */
    public Mono<Void> executeEach(Object parameter, String... statements) {
        return Flux.just(statements)
                .concatMap(each -> execute(each, new Object[] {parameter}))
                .then();
    }

    /** Leaves a change to the caller's {@link UnitOfWork}, or makes it at once if none is collecting. */
    public <R extends Record> Mono<Void> write(Write<R> write, R row) {
        return Mono.deferContextual(context -> {
            Optional<UnitOfWork> unit = UnitOfWork.collecting(context);
            unit.ifPresent(present -> present.changes.add(new WritePlan.Change(write, row)));
            return unit.isPresent() || write.kind == Write.Kind.CHECK
                    ? Mono.empty()
                    : execute(write.single, write.toJson(row));
        });
    }

    /** Returns all rows. Units of work that ask at the same time share one statement, and equal values get the same rows. */
    public <P extends Record, T> Flux<T> read(Read<P, T> read, P values) {
        return Mono.deferContextual(context -> UnitOfWork.collecting(context).isPresent()
                        ? readers.computeIfAbsent(
                                        read,
                                        key -> new Batcher<>(timeouts.batch(), each -> each, all -> readAll(read, all)))
                                .add(values)
                        : UnitOfWork.afterChanges(() -> readAll(read, List.of(values)))
                                .single()
                                .mapNotNull(rows -> rows.get(values)))
                .flatMapIterable(rows -> rows)
                .cast(read.result);
    }

    private Mono<Map<Record, Collection<Object>>> readAll(Read<?, ?> read, List<Record> values) {
        List<Record> distinct = values.stream().distinct().toList();
        String given = RowWriter.array(json ->
                IntStream.range(0, distinct.size()).forEach(unit -> read.rows.write(unit, distinct.get(unit), json)));
        return bind(read.sql, given, Long.MAX_VALUE)
                .map((row, metadata) -> Map.entry(
                        distinct.get(Objects.requireNonNull(row.get("unit", Integer.class))),
                        Objects.requireNonNull(
                                mapper(read.result, read.sql, metadata).map(row))))
                .all()
                .collectMultimap(Map.Entry::getKey, Map.Entry::getValue);
    }

    private DatabaseClient.GenericExecuteSpec bind(String sql, @Nullable Object... parameters) {
        DatabaseClient.GenericExecuteSpec statement = database.sql(sql);
        if (parameters.length == 1 && parameters[0] instanceof SqlParameters named) {
            return statement.bindValues(named.usedBy(sql));
        }
        return statement.bindValues(Stream.of(parameters).map(Sql::toColumn).toList());
    }
    /** Every value passes here, also those of a JSON row. A list is sent as {@code text[]}; a statement casts it if it needs numbers. */
    static Object toColumn(@Nullable Object value) {
        if (value == null) {
            // For an untyped null, PostgreSQL uses the column's type.
            return Parameters.in(Object.class);
        }
        if (value instanceof CharSequence text) {
            return WellFormedText.of(text.toString());
        }
        if (value instanceof String[] texts) {
            return Stream.of(texts)
                    .map(text -> text == null ? null : WellFormedText.of(text))
                    .toArray(String[]::new);
        }
        if (value instanceof Enum<?> constant) {
            return constant.name().toLowerCase(Locale.ROOT);
        }
        if (value instanceof Collection<?> values) {
            return values.stream().map(each -> toColumn(each).toString()).toArray(String[]::new);
        }
        return value instanceof Record
                ? toColumn(Objects.requireNonNull(ReflectionUtils.invokeMethod(
                        ACCESSORS.computeIfAbsent(
                                value.getClass(), type -> type.getRecordComponents()[0].getAccessor()),
                        value)))
                : value;
    }
}
