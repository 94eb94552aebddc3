package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResponseTimeoutHandlerTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAServerThatAnswersKeepsItsConnection(boolean answers) {
        EmbeddedChannel channel = new EmbeddedChannel(new ResponseTimeoutHandler(Duration.ofSeconds(5)));
        channel.freezeTime();
        channel.writeOutbound("PING");
        if (answers) {
            channel.writeInbound("PONG");
        }

        channel.advanceTimeBy(6, TimeUnit.SECONDS);
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isEqualTo(answers);
    }
}
