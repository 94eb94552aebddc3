package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.bandeng.data.StoreTimeouts;
import org.bandeng.support.Patience;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("A stop must be quicker than a pause of five seconds")
@Tag(Tags.FAULTS)
class OutboxRelayStopIT {

    private static final Duration SHORTER_THAN_THE_PAUSE = Duration.ofMillis(4_500);

    private final TestProgram program = TestEnvironment.program();

    @Test
    void aStopDoesNotWaitForThePauseOfAnOverload() {
        CompletableFuture<Void> pausing = new CompletableFuture<>();
        InboundLoad overload = () -> {
            pausing.complete(null);
            return true;
        };
        OutboxRelay relay = new OutboxRelay(
                program.bean(Outbox.class),
                program.bean(DeliveryQueue.class),
                program.bean(MessageSender.class),
                program.bean(MessageQuota.class),
                program.bean(NoticeTemplates.class),
                program.bean(Delivery.class),
                overload,
                program.bean(StoreTimeouts.class),
                Duration.ofSeconds(1));
        CompletableFuture<Void> drained = relay.drain(() -> false).toFuture();
        assertThat(pausing).succeedsWithin(Patience.LIMIT);

        relay.stop();

        assertThat(drained).succeedsWithin(SHORTER_THAN_THE_PAUSE);
    }
}
