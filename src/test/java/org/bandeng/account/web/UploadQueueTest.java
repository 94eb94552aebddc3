package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

class UploadQueueTest {

    private final UploadQueue queue = new UploadQueue();
    private final List<Integer> begun = new ArrayList<>();

    @Test
    void oneRunsAtATimeAlsoIfAnotherGivesUpWaiting() {
        List<Disposable> uploads = start(4);

        uploads.get(1).dispose();
        assertThat(begun).containsExactly(0);

        uploads.get(0).dispose();
        assertThat(begun).containsExactly(0, 2);
    }

    @Test
    void aFullQueueRefusesAtOnce() {
        start(12);

        assertThatThrownBy(() -> queue.inTurn(Mono.empty(), false).block()).hasMessageContaining("429");
    }

    @Test
    void anAlarmPassesAFullQueue() {
        List<Disposable> uploads = start(12);
        queue.inTurn(Mono.fromRunnable(() -> begun.add(119)), true).subscribe();

        uploads.get(0).dispose();

        assertThat(begun).containsExactly(0, 119, 1);
    }

    private List<Disposable> start(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> queue.inTurn(Mono.<Void>never().doOnSubscribe(running -> begun.add(number)), false)
                        .subscribe())
                .toList();
    }
}
