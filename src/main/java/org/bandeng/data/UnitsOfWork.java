package org.bandeng.data;

import io.r2dbc.spi.R2dbcException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/** Runs each {@link UnitOfWork} and stores its changes in one round trip. Units that end together share that trip and its commit. */
@Component
@Slf4j
public class UnitsOfWork {

    private final Sql sql;
    private final ReactiveTransactionManager transactions;
    private final Batcher<UnitOfWork, UnitOfWork, Outcome> commits;

    UnitsOfWork(Sql sql, ReactiveTransactionManager transactions, StoreTimeouts timeouts) {
        this.sql = sql;
        this.transactions = transactions;
        this.commits = new Batcher<>(timeouts.batch(), unit -> unit, this::store);
    }

    /** What the last statement has selected for a unit. The value is null if a check has rejected the unit. */
    private record Outcome(int unit, @Nullable Long value) {}

    /**
     * Runs work as a unit, which stores all of its changes or none. If a check rejects it or the shared commit fails, the second
     * attempt runs in a transaction of its own.
     *
     * @param underLock the same work, but it locks before it reads. If the answer to the first commit was lost, it finds those
     *     changes stored.
     */
    public <T> Mono<T> run(Mono<T> work, Supplier<Mono<T>> underLock) {
        return Mono.usingWhen(
                        Mono.fromSupplier(() -> new UnitOfWork(this::open)),
                        unit -> work.single()
                                .delayUntil(result -> UnitOfWork.flush())
                                .contextWrite(context -> context.put(UnitOfWork.class, unit)),
                        unit -> Mono.justOrEmpty(unit.transaction)
                                .flatMap(transactions::commit)
                                .contextWrite(unit.transactionContext)
                                .doOnSuccess(done -> unit.afterCommit.forEach(Runnable::run)),
                        (unit, problem) -> rollBack(unit),
                        this::rollBack)
                .onErrorResume(
                        OptimisticLockingFailureException.class,
                        conflict -> TransactionalOperator.create(transactions).transactional(underLock.get()));
    }

    /** Stores the caller's last change together with all earlier ones, and returns the value that it selects. */
    public <R extends Record> Mono<Long> finish(Write<R> last, R row) {
        return Mono.deferContextual(context -> UnitOfWork.collecting(context)
                        .map(unit -> {
                            unit.changes.add(new WritePlan.Change(last, row));
                            return commits.add(unit)
                                    .onErrorResume(
                                            UnitsOfWork::isRefused,
                                            refused -> UnitOfWork.withoutFlush(store(List.of(unit)))
                                                    .mapNotNull(alone -> alone.get(unit)))
                                    .onErrorMap(UnitsOfWork::notStored)
                                    .doOnNext(outcome -> unit.changes.clear());
                        })
                        .orElseGet(() -> sql.queryFirst(Outcome.class, last.single, last.toJson(row))))
                .mapNotNull(Outcome::value)
                .switchIfEmpty(Mono.error(UnitsOfWork::outdated));
    }

    private Mono<Void> open(UnitOfWork unit) {
        return transactions
                .getReactiveTransaction(null)
                .flatMap(transaction -> {
                    unit.transaction = transaction;
                    return store(List.of(unit)).onErrorMap(UnitsOfWork::notStored);
                })
                .flatMap(rejected -> rejected.isEmpty() ? Mono.empty() : Mono.error(outdated()));
    }

    private Mono<Void> rollBack(UnitOfWork unit) {
        return unit.opened()
                .onErrorComplete()
                .then(Mono.defer(() -> Mono.justOrEmpty(unit.transaction)))
                .flatMap(transactions::rollback)
                .contextWrite(unit.transactionContext);
    }

    private Mono<Map<UnitOfWork, Outcome>> store(List<UnitOfWork> units) {
        WritePlan plan = new WritePlan(units.stream().map(unit -> unit.changes).toList());
        String call = "select * from write_changes($1::text[], $2::text[], $3::jsonb)";
        return sql.query(Outcome.class, call, plan.kinds(), plan.statements(), plan.rows())
                .collectMap(outcome -> units.get(outcome.unit))
                .doOnError(problem -> log.warn("Collected changes could not be stored and are tried again", problem));
    }

    private static Throwable outdated() {
        return new OptimisticLockingFailureException("A row has changed since it was read");
    }

    /** Returns whether PostgreSQL has rolled the statement back, perhaps because of another unit. Classes 08 and 57 leave that open. */
    private static boolean isRefused(Throwable problem) {
        return problem.getCause() instanceof R2dbcException cause
                && !Objects.requireNonNullElse(cause.getSqlState(), "08").matches("(08|57).*");
    }

    private static Throwable notStored(Throwable problem) {
        return new OptimisticLockingFailureException("The changes could not be stored together", problem);
    }
}
