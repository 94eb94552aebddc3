package org.bandeng.notification.staff;

import reactor.core.publisher.Mono;

/** The robot in the staff's chat group. It uses no store, so it works while PostgreSQL and Redis are down. */
public interface GroupRobot {

    String URL = "bandeng.robot.url";
    String SECRET = "bandeng.robot.secret";

    /** The pattern of a whole webhook address. */
    String ADDRESS = "https?://[!-~]+";

    boolean isConfigured();

    /**
     * Posts a text at once and mentions the people of {@code bandeng.robot.mention}. A long text is shortened. A robot takes 20
     * messages a minute, so put several alerts into one text.
     *
     * @return completes when the robot has taken the text, or at once if no robot is configured; fails with a
     *     {@link PostException} if the robot refuses it or does not answer within ten seconds
     */
    Mono<Void> alert(String text);

    /** Like {@link #alert}, but mentions nobody, for news that can wait until the morning. */
    Mono<Void> inform(String text);

    /** Like {@link #alert}, but to a robot that is not saved yet. */
    Mono<Void> alertAt(String url, String secret, String text);

    /** Says that a text did not reach the group. Its message never contains the robot's address, which holds the key. */
    final class PostException extends RuntimeException {

        private final boolean answered;
        private final String reason;

        private PostException(boolean answered, String reason) {
            super((answered ? "the robot answered " : "no robot answered: ") + reason);
            this.answered = answered;
            this.reason = reason;
        }

        public static PostException refused(String answer) {
            return new PostException(true, answer);
        }

        public static PostException unanswered(String cause) {
            return new PostException(false, cause);
        }

        /** Returns the robot's answer, or else the HTTP status or the kind of network error. */
        public String reason() {
            return reason;
        }

        /** Returns the robot's error code and text, or an empty string if no robot answered. */
        public String answer() {
            return answered ? reason : "";
        }
    }
}
