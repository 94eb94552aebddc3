package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

class ReadIT {

    private record Name(String name) {}

    private record Entry(String name, int amount) {}

    private static final Read<Name, Entry> ENTRIES =
            new Read<>(Name.class, Entry.class, "select name, amount from growing where name = given.name");

    private final TestProgram program = TestEnvironment.program();
    private final Sql sql = program.bean(Sql.class);

    @Test
    void aPlanIsReusedAlthoughItsTableHasGrown() {
        Long reused = sql.execute("set local plan_cache_mode = auto")
                .then(sql.execute("create temporary table growing (name text, amount int) on commit drop"))
                .then(growAndRead())
                .then(growAndRead())
                .then(sql.queryFirst(
                        Long.class,
                        "select generic_plans from pg_prepared_statements where statement = $1",
                        ENTRIES.sql))
                .as(program.bean(TransactionalOperator.class)::transactional)
                .block();

        // PostgreSQL always plans the first five runs.
        assertThat(reused).isEqualTo(15);
    }

    private Mono<Void> growAndRead() {
        return sql.execute("insert into growing select 'n' || i, i from generate_series(1, 1000) i")
                .then(sql.execute("analyze growing"))
                .thenMany(sql.read(ENTRIES, new Name("n7")).repeat(9))
                .doOnNext(entry -> assertThat(entry).isEqualTo(new Entry("n7", 7)))
                .then();
    }
}
