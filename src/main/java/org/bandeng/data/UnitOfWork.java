package org.bandeng.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.ReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * The changes that one piece of work has collected, and the rows that it remembers. It travels in Reactor's context.
 *
 * <p>A plain statement must see the earlier changes. Before the first one, the unit therefore opens a transaction and stores what it
 * has. From then on it collects and remembers nothing.
 */
public final class UnitOfWork {

    private static final String WITHOUT_FLUSH = "without flush";

    final List<WritePlan.Change> changes = new CopyOnWriteArrayList<>();
    final List<Runnable> afterCommit = new CopyOnWriteArrayList<>();

    /** Where Spring keeps the transaction's connection. */
    final Context transactionContext = TransactionContextManager.getOrCreateContextHolder()
            .andThen(TransactionContextManager.getOrCreateContext())
            .apply(Context.empty());

    /** Set once the transaction is open. */
    volatile @Nullable ReactiveTransaction transaction;

    private final Map<Class<?>, Object> memory = new ConcurrentHashMap<>();
    private final Function<UnitOfWork, Mono<Void>> opener;
    private volatile @Nullable Mono<Void> opening;

    UnitOfWork(Function<UnitOfWork, Mono<Void>> opener) {
        this.opener = opener;
    }

    /** Returns what the caller's unit remembers in a class of the caller's; empty unless a unit is collecting. */
    public static <T> Mono<T> memory(Class<T> type, Supplier<T> blank) {
        return Mono.deferContextual(context -> Mono.justOrEmpty(collecting(context)
                .map(unit -> type.cast(unit.memory.computeIfAbsent(type, key -> blank.get())))));
    }

    /** Has the caller's unit remember a value under its class. */
    public static Mono<Void> remember(Object value) {
        return Mono.deferContextual(context -> {
            collecting(context).ifPresent(unit -> unit.memory.put(value.getClass(), value));
            return Mono.empty();
        });
    }

    /** Returns the remembered value of a class; empty if there is none, or the unit no longer collects. */
    public static <T> Mono<T> recall(Class<T> type) {
        return Mono.deferContextual(
                context -> Mono.justOrEmpty(collecting(context).map(unit -> type.cast(unit.memory.get(type)))));
    }

    /** Returns the rows that wait for a statement; empty unless a unit is collecting. */
    public static <R extends Record> Mono<List<R>> waiting(Write<R> write) {
        return Mono.deferContextual(context -> Mono.justOrEmpty(collecting(context)
                .map(unit -> unit.changes.stream()
                        .filter(change -> change.write().equals(write))
                        .map(change -> write.type.cast(change.row()))
                        .toList())));
    }

    /** Replaces the rows that wait for a statement, which spares an update. Returns false if none waits. */
    public static <R extends Record> Mono<Boolean> amend(Write<R> write, UnaryOperator<R> amendment) {
        return Mono.deferContextual(context -> {
            List<WritePlan.Change> changes =
                    collecting(context).map(unit -> unit.changes).orElseGet(ArrayList::new);
            changes.replaceAll(change -> change.write().equals(write)
                    ? new WritePlan.Change(write, amendment.apply(write.type.cast(change.row())))
                    : change);
            return Mono.just(changes.stream().anyMatch(change -> change.write().equals(write)));
        });
    }

    /** Runs queries whose result does not depend on collected changes, without opening a transaction for them. */
    public static <T> Mono<T> withoutFlush(Mono<T> queries) {
        return queries.contextWrite(context -> context.put(WITHOUT_FLUSH, true));
    }

    /** Stores the collected changes in an open transaction, so that the next {@link Read} sees them. */
    public static Mono<Void> flush() {
        return afterChanges(Mono::empty).then();
    }

    /** Runs a plain statement after the changes that the caller has collected, and in their transaction. */
    static <T> Flux<T> afterChanges(Supplier<Publisher<T>> statement) {
        return Flux.deferContextual(context -> {
            UnitOfWork unit = withChanges(context).orElse(null);
            if (unit == null) {
                return statement.get();
            }
            return unit.opening == null && context.hasKey(WITHOUT_FLUSH)
                    // Spring never releases a connection that is taken in the context of a transaction which has not
                    // begun.
                    ? Flux.defer(statement).contextWrite(joined -> Context.empty())
                    : unit.open().thenMany(Flux.defer(statement).contextWrite(unit.transactionContext));
        });
    }

    /** Runs an action after the caller's changes are committed, or at once if they already are. */
    public static Mono<Void> afterCommit(Runnable action) {
        return Mono.deferContextual(context -> withChanges(context)
                .map(unit -> Mono.<Void>fromRunnable(() -> unit.afterCommit.add(action)))
                .orElseGet(() -> afterTransaction(action)));
    }

    private static Mono<Void> afterTransaction(Runnable action) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(current -> current.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public Mono<Void> afterCommit() {
                        return Mono.fromRunnable(action);
                    }
                }))
                .then()
                .onErrorResume(NoTransactionException.class, none -> Mono.fromRunnable(action));
    }

    static Optional<UnitOfWork> withChanges(ContextView context) {
        return context.<UnitOfWork>getOrEmpty(UnitOfWork.class).filter(unit -> !unit.changes.isEmpty());
    }

    static Optional<UnitOfWork> collecting(ContextView context) {
        return context.<UnitOfWork>getOrEmpty(UnitOfWork.class).filter(unit -> unit.opening == null);
    }

    /** Opens the transaction once. If that fails, every later statement fails too, whoever has swallowed the first error. */
    private synchronized Mono<Void> open() {
        if (opening == null) {
            opening = opener.apply(this)
                    .contextWrite(caller -> transactionContext)
                    .cache();
        }
        return opened();
    }

    /** Waits for a transaction that is being opened. */
    Mono<Void> opened() {
        return Objects.requireNonNullElse(opening, Mono.empty());
    }
}
