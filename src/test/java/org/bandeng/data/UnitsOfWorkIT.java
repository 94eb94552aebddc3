package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

class UnitsOfWorkIT {

    private record Entry(String name, int amount) {}

    private static final Write<Entry> ADD =
            Write.change(Entry.class, "insert into ledger select name, amount from given");
    private static final Write<Entry> SCALE = Write.change(
            Entry.class,
            "update ledger set amount = ledger.amount * given.amount from given where ledger.name = given.name");
    private static final Write<Entry> EVEN = Write.check(Entry.class, "select unit from given where amount % 2 = 1");
    private static final Write<Entry> TOTAL = Write.last(
            Entry.class, "select unit, (select sum(amount) from ledger where name = given.name) as value from given");

    private static final long RETRIED = -1;

    private final TestProgram program = TestEnvironment.program();
    private final Sql sql = program.bean(Sql.class);
    private final UnitsOfWork units = program.bean(UnitsOfWork.class);

    @BeforeEach
    void createLedger() {
        program.rows("create table ledger (name text, amount int check (amount >= 0))");
    }

    @AfterEach
    void dropLedger() {
        program.rows("drop table ledger");
    }

    @Test
    void unitsShareCommitsAndKeepTheirOwnOrder() {
        List<Long> totals = Flux.range(0, 40)
                .flatMapSequential(i -> {
                    String name = "n" + i;
                    Mono<Void> add = sql.write(ADD, new Entry(name, 1));
                    Mono<Void> scale = sql.write(SCALE, new Entry(name, 10));
                    return run(
                            name,
                            i % 2 == 0
                                    ? add.then(scale).then(scale)
                                    : scale.then(add).then(scale).then(add));
                })
                .collectList()
                .block();

        assertThat(totals)
                .isEqualTo(IntStream.range(0, 40)
                        .mapToObj(i -> i % 2 == 0 ? 100L : 11L)
                        .toList());
        assertThat((Long) program.value("select count(distinct xmin::text) from ledger"))
                .isLessThan(40);
    }

    @Test
    void aRejectedUnitStoresNothingAndSparesTheOthers() {
        List<Long> totals = Flux.range(0, 6)
                .map(i -> new Entry("n" + i, i))
                .flatMapSequential(
                        entry -> run(entry.name, sql.write(ADD, entry).then(sql.write(EVEN, entry))))
                .collectList()
                .block();

        assertThat(totals).containsExactly(0L, RETRIED, 2L, RETRIED, 4L, RETRIED);
        assertThat(stored()).isEqualTo(3L);
    }

    @Test
    void onlyTheUnitThatBreaksACommitIsTriedAgain() {
        Flux<Long> totals = Flux.just(1, 2, -5, 3)
                .flatMapSequential(amount -> run("n" + amount, sql.write(ADD, new Entry("n" + amount, amount))));

        assertThat(totals.toIterable()).containsExactly(1L, 2L, RETRIED, 3L);
    }

    @Test
    void aPlainStatementSeesTheCollectedChanges() {
        Mono<Void> work = sql.write(ADD, new Entry("a'\"\\ $1", 1)).then(sql.execute("update ledger set amount = 7"));

        assertThat(run("a'\"\\ $1", work).block()).isEqualTo(7);
        assertThat(stored()).isEqualTo(1L);
    }

    @Test
    void anErrorTakesBackWhatAPlainStatementHasStored() {
        AtomicBoolean announced = new AtomicBoolean();
        Mono<Void> work = sql.write(ADD, new Entry("a", 1))
                .then(UnitOfWork.afterCommit(() -> announced.set(true)))
                .then(sql.execute("update ledger set amount = 7")
                        .as(program.bean(TransactionalOperator.class)::transactional))
                .then(Mono.error(new IllegalStateException("broken")));

        assertThatThrownBy(run("a", work)::block).hasMessage("broken");
        assertThat(stored()).isEqualTo(0L);
        assertThat(announced).isFalse();
    }

    @Test
    void aSwallowedRejectionStillRejects() {
        Entry odd = new Entry("a", 1);
        Mono<Void> work = sql.write(EVEN, odd)
                .then(sql.execute("select 1").onErrorComplete())
                .then(sql.write(ADD, odd));

        assertThat(run("a", work).block()).isEqualTo(RETRIED);
        assertThat(stored()).isEqualTo(0L);
    }

    private Mono<Long> run(String name, Mono<Void> work) {
        return units.run(work.then(units.finish(TOTAL, new Entry(name, 0))), () -> Mono.just(RETRIED));
    }

    private Object stored() {
        return program.value("select count(*) from ledger");
    }
}
