package org.bandeng.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.bandeng.support.TestResident;

/** Sends to a webhook, either as fast as it answers or at a fixed rate. */
record WebhookLoad(int port) {

    private static final int SENDERS = 64;
    private static final int FEW_SENDERS = 16;

    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    /** What one resident writes. */
    interface Scenario {
        void play(ReplayedResidents.Webhook webhook) throws IOException;
    }

    /** Each sender sends the next message when it has the reply to the last. */
    Replies saturate(Scenario scenario, Duration duration) throws InterruptedException, ExecutionException {
        long end = System.nanoTime() + duration.toNanos();
        return sendWhile(() -> System.nanoTime() < end, scenario, SENDERS);
    }

    /** Plays a number of residents, a few at a time, so that no message is kept for later. */
    Replies play(Scenario scenario, int residents) throws InterruptedException, ExecutionException {
        AtomicInteger left = new AtomicInteger(residents);
        return sendWhile(() -> left.getAndDecrement() > 0, scenario, FEW_SENDERS);
    }

    private Replies sendWhile(BooleanSupplier more, Scenario scenario, int atOnce)
            throws InterruptedException, ExecutionException {
        Replies replies = new Replies();
        List<Future<?>> senders = new ArrayList<>();
        for (int i = 0; i < atOnce; i++) {
            senders.add(THREADS.submit(() -> {
                while (more.getAsBoolean()) {
                    scenario.play((from, words) -> replies.add(System.nanoTime(), from.openId(), post(from, words)));
                }
                return null;
            }));
        }
        awaitAll(senders);
        return replies;
    }

    /** Residents write at a fixed rate. A reply's time counts from when its call was due. */
    Replies burst(Scenario scenario, int residents, double perSecond) throws InterruptedException, ExecutionException {
        Replies replies = new Replies();
        long start = System.nanoTime();
        List<Future<?>> senders = new ArrayList<>();
        for (int i = 0; i < residents; i++) {
            long due = start + (long) (i * 1e9 / perSecond);
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            senders.add(THREADS.submit(() -> {
                scenario.play((from, words) -> replies.add(due, from.openId(), post(from, words)));
                return null;
            }));
        }
        awaitAll(senders);
        return replies;
    }

    /** Sends one message a second beside another load. */
    Future<Replies> meanwhile(Scenario scenario, int seconds) {
        return THREADS.submit(() -> burst(scenario, seconds, 1));
    }

    /** Each call has a new connection, as behind the sample proxy. */
    private String post(TestResident from, String words) {
        try (WebhookConnection connection = new WebhookConnection(port)) {
            return connection.post(from, words);
        } catch (IOException unanswered) {
            return "";
        }
    }

    private static void awaitAll(List<Future<?>> senders) throws InterruptedException, ExecutionException {
        for (Future<?> sender : senders) {
            sender.get();
        }
    }
}
