package org.bandeng.notification;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Decides whether and when a message is tried again. */
final class RetryPolicy {

    private static final Duration FIRST_WAIT = Duration.ofSeconds(2);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);
    private static final Duration LONGEST_URGENT_WAIT = Duration.ofSeconds(10);

    /** At least an hour of quick retries. After that, an urgent message waits as long as any other. */
    private static final int QUICK_ATTEMPTS = 360;

    /** These repeats of a template message end well within the time in which WeChat drops duplicates. */
    private static final int TEMPLATE_REPEATS = 6;

    /** About an hour and a half of retries; three minutes for an urgent message. */
    private static final int ATTEMPTS_BEFORE_HOME_VISIT = 16;

    private RetryPolicy() {}

    /** Returns the growing wait after a failed attempt, which is at least what WeChat asked for unless the message is urgent. */
    static Duration backoff(PendingMessage message, Duration asked) {
        Duration doubled = FIRST_WAIT.multipliedBy(1L << Math.min(message.attempt() - 1, 10));
        return pause(message, Collections.max(List.of(asked, Collections.min(List.of(doubled, LONGEST_WAIT)))));
    }

    /** Returns the wait for a route that is paused. An urgent message keeps testing the route. */
    static Duration pause(PendingMessage message, Duration asked) {
        return isQuick(message) ? Collections.min(List.of(asked, LONGEST_URGENT_WAIT)) : asked;
    }

    /** Returns whether a message that may have arrived is sent again. For danger, twice is better than never. */
    static boolean repeats(PendingMessage message, boolean deduplicated) {
        return isQuick(message) || (deduplicated && message.attempt() <= TEMPLATE_REPEATS);
    }

    /** Returns whether a pending message is so late that an important one needs a home visit. */
    static boolean isLate(PendingMessage message, Duration wait) {
        return message.attempt() >= ATTEMPTS_BEFORE_HOME_VISIT || wait.compareTo(LONGEST_WAIT) > 0;
    }

    private static boolean isQuick(PendingMessage message) {
        return message.urgent() && message.attempt() <= QUICK_ATTEMPTS;
    }
}
