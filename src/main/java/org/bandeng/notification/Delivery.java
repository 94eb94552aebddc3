package org.bandeng.notification;

import java.time.Duration;
import org.bandeng.community.OpenId;
import reactor.core.publisher.Mono;

/** The port that sends messages to residents. The WeChat adapter implements it. */
public interface Delivery {

    /** Makes one attempt on one route. Never fails: errors are returned as an {@link Outcome}. */
    Mono<Outcome> deliver(PendingMessage message, DeliveryRoute route);

    /** Returns whether the route is known to be down for everybody. Answers at once and never fails. */
    default Mono<Boolean> isBlocked(DeliveryRoute route) {
        return Mono.just(false);
    }

    /** Shows the typing indicator to a resident. Failures are ignored. */
    Mono<Void> typing(OpenId openId);

    /** The result of one delivery attempt. */
    sealed interface Outcome {

        /** Returns a short error description for staff; empty on success. */
        String problem();

        /**
         * WeChat accepted the message.
         *
         * @param platformId the id that WeChat uses in delivery reports; empty if there is none
         */
        record Sent(String platformId) implements Outcome {
            @Override
            public String problem() {
                return "";
            }
        }

        /**
         * WeChat definitely did not accept the message, and a retry may succeed.
         *
         * @param after the minimum delay before the retry
         */
        record Retry(String problem, Duration after) implements Outcome {}

        /**
         * The route is down for everybody, possibly for a long time. Another route may work.
         *
         * @param after the minimum delay before a retry
         */
        record Unavailable(String problem, Duration after) implements Outcome {}

        /** WeChat accepts no messages for this resident on this route. */
        record Closed(String problem, MessageQuota.ClosedReason why) implements Outcome {}

        /** The message has failed permanently on this route. */
        record Failed(String problem) implements Outcome {}

        /** The account may not send menu messages. The same content can go out as text. */
        record MenuRefused(String problem) implements Outcome {}

        /** WeChat reviews the message and may deliver it later by itself. A repeat would only be reviewed too. */
        record InReview(String problem) implements Outcome {}

        /**
         * WeChat may or may not have accepted the message.
         *
         * @param repeatable whether WeChat detects duplicates, so that a retry is safe
         */
        record Unconfirmed(String problem, boolean repeatable) implements Outcome {}
    }
}
