package org.bandeng.wechat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Notices that WeChat is out of service: this instance's messages keep meeting an HTTP error, "system busy" or no answer at all.
 * Any other answer to a message ends that, even a refusal, which {@link AccountRefusal} reports. It needs no store.
 */
@Component
public class SendFailures {

    /** A message whose answer was lost is not sent again, so a single failure could stay the last result for a whole night. */
    private static final int OUTAGE_FROM = 2;

    private record Streak(int failures, String error) {}

    private final AtomicReference<@Nullable Streak> streak = new AtomicReference<>();

    /** Returns the last error of an outage, or an empty string if WeChat answers. Returns nothing while neither is known. */
    public Optional<String> outage() {
        return Optional.ofNullable(streak.get())
                .filter(last -> last.failures == 0 || last.failures >= OUTAGE_FROM)
                .map(Streak::error);
    }

    /** Notes how the sending of a message ends. */
    <T> Mono<T> watch(Mono<T> sending) {
        return sending.doOnNext(answer -> note("")).doOnError(problem -> note(describe(problem)));
    }

    private void note(String error) {
        streak.updateAndGet(last -> new Streak(error.isEmpty() ? 0 : (last == null ? 0 : last.failures) + 1, error));
    }

    /** Leaves out the exception's own message, which may quote an address with the access token. */
    private static String describe(Throwable problem) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(problem);
        if (!(cause instanceof WeChatException answer)) {
            return cause.getClass().getSimpleName();
        }
        if (answer.errcode() == WeChatException.NO_ERRCODE) {
            return "HTTP " + answer.httpStatus();
        }
        return ErrorCategory.of(answer.errcode()) == ErrorCategory.RETRY ? "errcode " + answer.errcode() : "";
    }
}
