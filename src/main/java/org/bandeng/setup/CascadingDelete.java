package org.bandeng.setup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Deletes rows with everything that refers to them. It follows the database's foreign keys, so it covers the tables of every
 * feature, also of future ones.
 */
@Component
@RequiredArgsConstructor
class CascadingDelete {

    /**
     * A row of these tables only loses an optional reference. Other rows go, because there an empty reference may mean more and not
     * less: a role without a place is responsible everywhere.
     */
    private static final Set<String> OUTLIVING =
            Set.of("activity", "message", "resident", "staff", "ticket", "ticket_event");

    private static final String FOREIGN_KEYS = """
            select c.conrelid::regclass::text as child, string_agg(quote_ident(own.attname), ', ' order by n) as columns,
                c.confrelid::regclass::text as parent, string_agg(quote_ident(other.attname), ', ' order by n) as referenced,
                count(*) = 1 and not bool_or(own.attnotnull) as optional
            from pg_constraint c, generate_subscripts(c.conkey, 1) n, pg_attribute own, pg_attribute other
            where c.contype = 'f' and c.connamespace = current_schema()::regnamespace
                and own.attrelid = c.conrelid and own.attnum = c.conkey[n] and other.attrelid = c.confrelid and other.attnum = c.confkey[n]
            group by c.oid, c.conrelid, c.confrelid order by c.oid""";

    private final Sql sql;

    private record ForeignKey(String child, String columns, String parent, String referenced, boolean optional) {}

    /** Deletes the rows with these ids. Call it in a transaction. */
    Mono<Void> delete(String table, List<Long> ids) {
        if (ids.isEmpty()) {
            return Mono.empty();
        }
        String rows = ids.stream().map(String::valueOf).collect(Collectors.joining(", ", "id in (", ")"));
        // The history of tickets refuses every change without this setting, which ends with the transaction.
        return sql.execute("select set_config('bandeng.leaving_sandbox', 'on', true)")
                .thenMany(sql.query(ForeignKey.class, FOREIGN_KEYS))
                .collectList()
                .flatMapIterable(keys -> statements(table, rows, keys, Set.of()))
                .concatMap(statement -> sql.execute(statement))
                .then();
    }

    /** Returns those of the ids to which no row refers, apart from the rows of the ignored tables. */
    Mono<List<Long>> unreferenced(String table, List<Long> ids, Set<String> ignored) {
        return sql.query(ForeignKey.class, FOREIGN_KEYS)
                .filter(key -> key.parent.equals(table) && !ignored.contains(key.child))
                .map(key -> " and (%1$s) not in (select %2$s from %3$s where (%2$s) is not null)"
                        .formatted(key.referenced, key.columns, key.child))
                .collect(Collectors.joining())
                .flatMapMany(unused -> sql.query(
                        Long.class, "select id from %s where id = any($1::bigint[])%s".formatted(table, unused), ids))
                .collectList();
    }

    /** Returns the statements in an order that no foreign key forbids. */
    private static List<String> statements(String table, String rows, List<ForeignKey> keys, Set<String> above) {
        Set<String> path = new HashSet<>(above);
        path.add(table);
        List<String> statements = new ArrayList<>();
        for (ForeignKey key :
                keys.stream().filter(each -> each.parent.equals(table)).toList()) {
            String referring =
                    "(%s) in (select %s from %s where %s)".formatted(key.columns, key.referenced, table, rows);
            if (key.optional && OUTLIVING.contains(key.child)) {
                String staying = key.child.equals(table) ? " and (%s) is not true".formatted(rows) : "";
                statements.add(
                        "update %s set %s = null where %s%s".formatted(key.child, key.columns, referring, staying));
            } else if (!path.contains(key.child)) {
                statements.addAll(statements(key.child, referring, keys, path));
            }
        }
        statements.add("delete from %s where %s".formatted(table, rows));
        return statements;
    }
}
