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

/** Sends to a webhook, either as fast as it answers or at a fixed rate. */
record WebhookLoad(int port) {

    private static final int CONNECTIONS = 64;
    private static final Duration BURST_GAP = Duration.ofMillis(10);
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    /** What one resident writes. */
    interface Scenario {
        void play(ReplayedResidents.Webhook webhook) throws IOException;
    }

    /** Each connection sends its next message when it has the reply to the last. */
    Replies saturate(Scenario scenario, Duration duration) throws InterruptedException, ExecutionException {
        Replies replies = new Replies();
        long end = System.nanoTime() + duration.toNanos();
        List<Future<?>> senders = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            senders.add(THREADS.submit(() -> {
                try (WebhookConnection connection = new WebhookConnection(port)) {
                    while (System.nanoTime() < end) {
                        scenario.play((from, words) -> replies.add(System.nanoTime(), connection.post(from, words)));
                    }
                }
                return null;
            }));
        }
        awaitAll(senders);
        return replies;
    }

    /** A hundred residents a second write on new connections. A reply's time counts from when its call was due. */
    Replies burst(Scenario scenario, int residents) throws InterruptedException, ExecutionException {
        Replies replies = new Replies();
        long start = System.nanoTime();
        List<Future<?>> senders = new ArrayList<>();
        for (int i = 0; i < residents; i++) {
            long due = start + i * BURST_GAP.toNanos();
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            senders.add(THREADS.submit(() -> {
                try (WebhookConnection connection = new WebhookConnection(port)) {
                    scenario.play((from, words) -> replies.add(due, connection.post(from, words)));
                } catch (IOException unanswered) {
                    replies.add(due, "");
                }
            }));
        }
        awaitAll(senders);
        return replies;
    }

    private static void awaitAll(List<Future<?>> senders) throws InterruptedException, ExecutionException {
        for (Future<?> sender : senders) {
            sender.get();
        }
    }
}
