package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulRedisConnection;
import java.util.Collections;
import org.bandeng.support.Patience;
import org.bandeng.support.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import reactor.test.StepVerifier;

class RedisConnectionIT {

    /** The list is longer than one read from the socket. A subscriber that takes one element pauses the connection, as Lettuce's race does. */
    @Test
    void aHalfReadListHoldsUpNoOtherCommand() {
        RedisClient client = (RedisClient)
                TestEnvironment.program().bean(LettuceConnectionFactory.class).getRequiredNativeClient();
        try (StatefulRedisConnection<String, String> redis = client.connect()) {
            redis.sync()
                    .rpush("list", Collections.nCopies(2_000, "x".repeat(100)).toArray(String[]::new));

            StepVerifier.create(redis.reactive().lrange("list", 0, -1), 1)
                    .expectNextCount(1)
                    .then(() -> assertThat(redis.sync().ping()).isEqualTo("PONG"))
                    .thenRequest(Long.MAX_VALUE)
                    .expectNextCount(1_999)
                    .expectComplete()
                    .verify(Patience.LIMIT);
        }
    }
}
