package org.bandeng.data;

import io.r2dbc.spi.ConnectionFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.stereotype.Component;
import org.springframework.transaction.ReactiveTransaction;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import reactor.core.publisher.Mono;

/** Spring's transactions, except that one inside a {@link UnitOfWork} with changes joins that unit and opens nothing. */
@Component
class Transactions implements ReactiveTransactionManager {

    private static final class Joined implements ReactiveTransaction {}

    private final ReactiveTransactionManager database;

    Transactions(ConnectionFactory connections) {
        this.database = new R2dbcTransactionManager(connections);
    }

    @Override
    public Mono<ReactiveTransaction> getReactiveTransaction(@Nullable TransactionDefinition definition) {
        return Mono.deferContextual(context -> UnitOfWork.withChanges(context)
                .map(unit -> Mono.<ReactiveTransaction>just(new Joined()))
                .orElseGet(() -> database.getReactiveTransaction(definition)));
    }

    @Override
    public Mono<Void> commit(ReactiveTransaction transaction) {
        return transaction instanceof Joined ? Mono.empty() : database.commit(transaction);
    }

    @Override
    public Mono<Void> rollback(ReactiveTransaction transaction) {
        return transaction instanceof Joined ? Mono.empty() : database.rollback(transaction);
    }
}
