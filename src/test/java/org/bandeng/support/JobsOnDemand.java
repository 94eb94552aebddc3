package org.bandeng.support;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.bandeng.notification.Outbox;
import org.bandeng.notification.OutboxPolling;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Runs the due jobs and the outbox early while a test waits for something. Always running them several times a second would take a fifth of a
 * core for each program.
 */
final class JobsOnDemand {

    /** The {@code bandeng.job-interval} of test programs. With any other, jobs keep to their interval. */
    static final Duration INTERVAL = Duration.ofSeconds(4);

    /** What needs no job has usually happened by then. */
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);

    /** Those of the programs that the present test class uses. Awaitility asks from a thread that the test has started. */
    private static final InheritableThreadLocal<Set<Scheduler>> SCHEDULERS = new InheritableThreadLocal<>();

    private static final ThreadLocal<Boolean> REGISTERED = ThreadLocal.withInitial(() -> false);

    static {
        Awaitility.setDefaultConditionEvaluationListener(condition -> {
            if (!condition.isSatisfied()) {
                testHasWaited(Duration.ofMillis(condition.getElapsedTimeInMS()));
            }
        });
    }

    /** Lets the present test class hurry the jobs of a program. */
    static void use(ThreadPoolTaskScheduler scheduler) {
        if (!REGISTERED.get()) {
            REGISTERED.set(true);
            SCHEDULERS.set(ConcurrentHashMap.newKeySet());
            TestClassEnd.add(() -> {
                REGISTERED.remove();
                SCHEDULERS.remove();
            });
        }
        SCHEDULERS.get().add((Scheduler) scheduler);
    }

    static void testHasWaited(Duration waited) {
        if (SCHEDULERS.get() != null && waited.compareTo(SHORTEST_PAUSE) >= 0) {
            SCHEDULERS.get().forEach(scheduler -> scheduler.runJobs(waited));
        }
    }

    @Bean
    ThreadPoolTaskScheduler taskScheduler(ThreadPoolTaskSchedulerBuilder builder, ObjectProvider<Outbox> outbox) {
        Scheduler scheduler = new Scheduler();
        scheduler.jobs.add(() -> OutboxPolling.poll(outbox.getObject()));
        return builder.configure(scheduler);
    }

    private static final class Scheduler extends ThreadPoolTaskScheduler {

        private final List<Runnable> jobs = new CopyOnWriteArrayList<>();
        private Instant lastRun = Instant.EPOCH;

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable job, Instant first, Duration delay) {
            Runnable exclusive = withoutOverlap(job);
            if (delay.equals(INTERVAL)) {
                jobs.add(exclusive);
            }
            return super.scheduleWithFixedDelay(exclusive, first, delay);
        }

        /** As in production, one instance never runs a job twice at a time. */
        private static Runnable withoutOverlap(Runnable job) {
            AtomicBoolean running = new AtomicBoolean();
            return () -> {
                if (running.compareAndSet(false, true)) {
                    try {
                        job.run();
                    } finally {
                        running.set(false);
                    }
                }
            };
        }

        /** The longer a test has waited, the less likely it waits for a job, so the pauses grow. */
        synchronized void runJobs(Duration waited) {
            Duration pause = Duration.between(lastRun, Instant.now());
            if (isRunning() && pause.compareTo(SHORTEST_PAUSE) >= 0 && pause.compareTo(waited.dividedBy(4)) >= 0) {
                lastRun = Instant.now();
                jobs.forEach(this::execute);
            }
        }
    }
}
