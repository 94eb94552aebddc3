package org.bandeng.conversation.state;

import java.time.Duration;
import org.bandeng.community.OpenId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

@Isolated("Virtual time replaces the schedulers of the whole JVM")
class LocalTurnQueueTest {

    private static final OpenId LI = new OpenId("oTestAuntLi");
    private static final OpenId WANG = new OpenId("oTestUncleWang");

    private final LocalTurnQueue queue = new LocalTurnQueue();

    @Test
    void aTextWaitsOnlyForItsOwnSendersVoice() {
        StepVerifier.withVirtualTime(() -> Flux.merge(
                        queue.inOrder(LI, Mono.delay(Duration.ofSeconds(15)).thenReturn("Li's voice")),
                        queue.inOrder(LI, Mono.just("Li's text")),
                        queue.inOrder(WANG, Mono.just("Wang's text"))))
                .thenAwait(Duration.ofSeconds(15))
                .expectNext("Wang's text", "Li's voice", "Li's text")
                .verifyComplete();
    }

    @Test
    void aHangingTurnDoesNotSilenceItsSender() {
        StepVerifier.withVirtualTime(
                        () -> Flux.merge(queue.inOrder(LI, Mono.never()), queue.inOrder(LI, Mono.just("text"))))
                .thenAwait(Duration.ofMinutes(1))
                .expectNext("text")
                .thenCancel()
                .verify();
    }
}
