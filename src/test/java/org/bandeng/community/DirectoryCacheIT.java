package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.spi.ConnectionFactory;
import org.bandeng.crypto.Secrets;
import org.bandeng.data.Sql;
import org.bandeng.data.StoreTimeouts;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

@Tag(Tags.SLOW)
class DirectoryCacheIT {

    private final TestProgram program = TestEnvironment.program();

    /** The shared program's pool has no second connection for a reader beside a transaction. */
    private final ConnectionFactory connections =
            program.bean(ConnectionPool.class).unwrap();

    private final Sql sql = new Sql(
            DatabaseClient.create(connections), TestEnvironment.program().bean(StoreTimeouts.class));
    private final DirectoryCache cache = new DirectoryCache(sql);
    private final StaffRepository staff = new StaffRepository(
            sql, program.bean(Secrets.class), TestTime.CLOCK, cache, new LeaveRepository(sql, cache, TestTime.CLOCK));
    private final TransactionalOperator transaction =
            TransactionalOperator.create(new R2dbcTransactionManager(connections));
    private final StaffId wu = staff.add("wu" + System.nanoTime(), "吴敏", StaffMember.Role.VIEWER, "{noop}x")
            .block()
            .id();
    private final Mono<StaffMember.Role> role = staff.find(wu).map(StaffMember::role);

    @AfterEach
    void leave() {
        program.bean(StaffRepository.class).deactivate(wu).block();
    }

    @Test
    void othersSeeAChangeWithItsCommit() {
        Mono<StaffMember.Role> outside = role.contextWrite(inside -> Context.empty());

        assertThat(transaction
                        .transactional(staff.changeRole(wu, StaffMember.Role.HANDLER)
                                .thenMany(Flux.concat(role, outside, role)))
                        .collectList()
                        .block())
                .containsExactly(StaffMember.Role.HANDLER, StaffMember.Role.VIEWER, StaffMember.Role.HANDLER);
        assertThat(role.block()).isEqualTo(StaffMember.Role.HANDLER);
    }

    @Test
    void nobodySeesARolledBackChange() {
        transaction
                .execute(open -> staff.changeRole(wu, StaffMember.Role.HANDLER)
                        .then(role)
                        .doOnNext(seen -> open.setRollbackOnly()))
                .blockLast();

        assertThat(role.block()).isEqualTo(StaffMember.Role.VIEWER);
    }

    @Test
    void pollNoticesAnotherInstancesChange() {
        cache.poll().then(role).block();
        program.bean(Sql.class)
                .execute("update staff set role = 'handler' where id = $1", wu)
                .block();

        assertThat(cache.poll().then(role).block()).isEqualTo(StaffMember.Role.HANDLER);
    }
}
