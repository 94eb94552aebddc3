package org.bandeng.notification;

import java.time.Duration;

/**
 * A message's status after all attempts that are possible now.
 *
 * @param after how long a pending message waits for its next attempt
 * @param templateId the template to retry with; empty if there is no unconfirmed attempt to repeat
 */
record SendResult(Status status, String problem, Duration after, String templateId) {

    /** The values of {@code delivery.status} that end a claim. */
    enum Status {
        SENT,
        PENDING,
        HELD,
        FAILED,
        UNCONFIRMED
    }

    static SendResult of(Status status, String problem) {
        return new SendResult(status, problem, Duration.ZERO, "");
    }

    static SendResult pending(String problem, Duration after, String templateId) {
        return new SendResult(Status.PENDING, problem, after, templateId);
    }

    /** Replaces "no route is open" with a more exact result. Any other result says more and stays. */
    SendResult refine(Status exact, String exactProblem) {
        return status == Status.HELD ? of(exact, exactProblem) : this;
    }
}
