package org.bandeng.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.bandeng.support.TestResident;

/** What the senders got back in one part of a benchmark. A bare acknowledgement or an apology for a fault is no reply, nor is one after five seconds. */
final class Replies {

    private static final Duration WECHAT_WAITS = Duration.ofSeconds(5);
    private static final Pattern NUMBER = Pattern.compile("编号 [0-9]");

    /** The notices busy, kept, danger-kept, system-slow and not-saved. */
    private static final Pattern FAULT = Pattern.compile("系统现在|现在系统|刚才没有记下来");

    private final List<Long> nanos = new ArrayList<>();
    private final Set<String> numbers = new HashSet<>();
    private final Set<String> kept = new HashSet<>();
    private int real;

    static boolean isReceipt(String reply) {
        return NUMBER.matcher(reply).find() && !reply.contains("一起关注");
    }

    /** Notes the reply to a call that began at this {@link System#nanoTime}, and returns it. */
    synchronized String add(long began, String openId, String reply) {
        long took = System.nanoTime() - began;
        nanos.add(took);
        if (reply.isEmpty() || FAULT.matcher(reply).find()) {
            kept.add(openId);
        } else if (took < WECHAT_WAITS.toNanos()) {
            real++;
        }
        if (isReceipt(reply)) {
            numbers.add(TestResident.numberIn(reply).toString());
        }
        return reply;
    }

    synchronized int sent() {
        return nanos.size();
    }

    synchronized int real() {
        return real;
    }

    synchronized Set<String> ticketNumbers() {
        return Set.copyOf(numbers);
    }

    synchronized double millisAt(int percentile) {
        return nanos.stream().sorted().toList().get((nanos.size() - 1) * percentile / 100) / 1e6;
    }

    /** Returns the senders who have to get their reply by a push. */
    synchronized Set<String> kept() {
        return Set.copyOf(kept);
    }
}
