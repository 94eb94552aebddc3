package org.bandeng.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisLoadingException;
import io.r2dbc.spi.R2dbcNonTransientResourceException;
import io.r2dbc.spi.R2dbcTimeoutException;
import java.io.EOFException;
import java.net.BindException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreFailureTest {

    @ParameterizedTest
    @CsvSource({"08006, true", "57P01, true", "53300, true", "28P01, false", "42601, false", "53100, false"})
    void theSqlStateDecidesForBothDrivers(String state, boolean worthWaiting) {
        assertThat(StoreFailure.in(new SQLException("failed", state)).isPresent())
                .isEqualTo(worthWaiting);
        assertThat(StoreFailure.in(new R2dbcNonTransientResourceException("failed", state))
                        .isPresent())
                .isEqualTo(worthWaiting);
    }

    @Test
    void theReasonIsTheInnermostMessage() {
        Exception lost = new SQLException("An I/O error occurred.\nDetails", "08006", new EOFException());

        assertThat(StoreFailure.in(new IllegalStateException("No bean", lost)))
                .contains(new StoreFailure("PostgreSQL", "An I/O error occurred"));
    }

    @Test
    void slowAndLoadingStoresAreWaitedFor() {
        assertThat(StoreFailure.in(new R2dbcTimeoutException("slow"))).contains(new StoreFailure("PostgreSQL", "slow"));
        assertThat(StoreFailure.in(new RedisLoadingException("LOADING")))
                .contains(new StoreFailure("Redis", "LOADING"));
    }

    @Test
    void otherFailuresAreNotWaitedFor() {
        assertThat(StoreFailure.in(new RedisCommandExecutionException("ERR unknown command")))
                .isEmpty();
        assertThat(StoreFailure.in(new BindException("Address already in use"))).isEmpty();
    }
}
