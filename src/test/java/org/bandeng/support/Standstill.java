package org.bandeng.support;

import static org.awaitility.Awaitility.await;
import static org.springframework.test.util.ReflectionTestUtils.getField;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.bandeng.conversation.inbound.TurnAdmission;
import org.bandeng.notification.OutboxRelay;
import org.bandeng.publishing.DialogPublisher;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;

/** Lets a program finish its jobs, turns, learning and sending, so that none of them sees or changes half of a snapshot. */
final class Standstill {

    private Standstill() {}

    /** Runs the action on the settled program. The outbox then sends again, but the jobs wait for {@link TestProgram#resumeJobs}. */
    static void during(TestProgram program, Runnable action) {
        AtomicInteger turns = (AtomicInteger) getField(program.bean(TurnAdmission.class), "turns");
        Semaphore learning = (Semaphore) getField(program.bean(DialogPublisher.class), "releaseLock");
        ReactiveStringRedisTemplate redis = program.bean(ReactiveStringRedisTemplate.class);
        OutboxRelay relay = program.bean(OutboxRelay.class);

        program.pauseJobs();
        // A slow turn gives its place back, but keeps its lock.
        awaitEnd(
                "turns",
                () -> turns.get() > 0 || redis.keys("bandeng:{o*}:lock").count().block() > 0);
        awaitEnd("learning", () -> learning.availablePermits() == 0);
        relay.stop();
        awaitEnd("sending", relay::isRunning);
        try {
            action.run();
        } finally {
            relay.start();
        }
    }

    private static void awaitEnd(String work, Callable<Boolean> goesOn) {
        await("the end of " + work)
                // The default listener would ask for more jobs.
                .conditionEvaluationListener(condition -> {})
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !goesOn.call());
    }
}
