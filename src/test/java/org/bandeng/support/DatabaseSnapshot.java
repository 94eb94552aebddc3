package org.bandeng.support;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import reactor.core.publisher.Mono;

/** A copy of all tables of a program on {@link PreparedData}, which can be restored in a fraction of a second. */
public final class DatabaseSnapshot {

    private static final String TABLES = """
            select table_name as name, string_agg(quote_ident(column_name), ', ') as columns
            from information_schema.columns join information_schema.tables using (table_schema, table_name)
            where table_schema = 'public' and table_type = 'BASE TABLE' and is_generated = 'NEVER'
                and table_name !~ '^(flyway|shipped_)'
            group by table_name""";

    private final TestProgram program;
    private final String restore;
    private final JdbcTemplate database;

    public DatabaseSnapshot(TestProgram program) {
        this.program = program;
        String url = program.property("spring.flyway.url");
        database = new JdbcTemplate(new SingleConnectionDataSource(url, "postgres", "", true));
        // Switches off triggers and foreign keys. Altering the tables would make the program plan each statement again.
        database.execute("set session_replication_role = replica");
        // Ids go on, because caches use them as keys. Ticket numbers start again, because people type them.
        List<String> steps = new ArrayList<>(List.of(database.queryForObject(
                "select format('select setval(''ticket_serial'', %s, %L)', last_value, is_called) from ticket_serial",
                String.class)));
        database.execute("create schema snapshot");
        for (Map<String, Object> table : database.queryForList(TABLES)) {
            Object name = table.get("name");
            if (database.update("create table snapshot.%1$s as select * from public.%1$s".formatted(name)) == 0) {
                steps.add("delete from public." + name);
            } else if (name.equals("dialog_version")) {
                // Its rows are large, and are only ever added.
                steps.add("delete from public.dialog_version where id not in (select id from snapshot.dialog_version)");
            } else {
                steps.add("delete from public." + name);
                steps.add("insert into public.%1$s (%2$s) overriding system value select %2$s from snapshot.%1$s"
                        .formatted(name, table.get("columns")));
            }
        }
        restore = String.join(";\n", steps);
    }

    /** Meanwhile it holds the program's only connection, so that none of the program's transactions is open. */
    public void restore() {
        Connection held =
                Mono.from(program.bean(ConnectionFactory.class).create()).block();
        try {
            database.execute(restore);
        } finally {
            Mono.from(held.close()).block();
        }
    }
}
