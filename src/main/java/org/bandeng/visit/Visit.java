package org.bandeng.visit;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;

/**
 * One week's visit, with the rules of what follows when nobody answers. Pure.
 *
 * @param since when it got its status
 */
public record Visit(long id, long recipientId, LocalDate dueOn, Status status, Instant since) {

    /** Whoever repeats 没人应 sooner has not knocked a second time. */
    private static final Duration SECOND_KNOCK = Duration.ofMinutes(30);
    /** How far a visit is. */
    public enum Status {
        /** The steward is to go. */
        ASKED(360),
        /** Nobody opened; the steward goes again later. */
        WAITING(120),
        /** The steward is to go again. */
        AGAIN(120),
        /** The coordinator is to telephone. */
        CALL(60),
        /** Nobody has said what came of the call. */
        OVERDUE(30),
        /** Nobody answers the telephone. Both go there now. */
        ALARM(30),
        SEEN(0),
        REACHED(0),
        /** A colleague has found out that the person is away, and has paused the visits. */
        PAUSED(0);

        private final int minutes;

        Status(int minutes) {
            this.minutes = minutes;
        }
        /** How long it may last without news; zero: the visit is over. */
        public Duration patience() {
            return Duration.ofMinutes(minutes);
        }
    }
    /** What the steward or the coordinator found. */
    public enum Finding {
        SEEN,
        NO_ANSWER,
        REACHED,
        NOT_REACHED,
        /** Nobody opens the door, and nobody answers the telephone. */
        NEITHER;

        public boolean isGood() {
            return this == SEEN || this == REACHED;
        }
    }

    public boolean isOver() {
        return status.patience().isZero();
    }
    /** Whether somebody must act within the hour. */
    public boolean isUrgent() {
        return status == Status.CALL || status == Status.OVERDUE || status == Status.ALARM;
    }
    /** Whether bad news still counts. A wrong tap must not end the search for a week. */
    public boolean isCorrectable(Instant now) {
        return !isOver() || now.isBefore(since.plus(SECOND_KNOCK));
    }

    /** The status after a finding. */
    public Status after(Finding finding, Instant now) {
        if (isOver() && (finding.isGood() || !isCorrectable(now))) {
            return status;
        }
        return switch (finding) {
            case SEEN -> Status.SEEN;
            case REACHED -> Status.REACHED;
            case NOT_REACHED, NEITHER -> Status.ALARM;
            case NO_ANSWER ->
                switch (status) {
                    case ASKED -> Status.WAITING;
                    case WAITING -> now.isBefore(since.plus(SECOND_KNOCK)) ? status : Status.CALL;
                    case AGAIN, SEEN, REACHED, PAUSED -> Status.CALL;
                    default -> status;
                };
        };
    }
    /** The status when its patience has run out. */
    Status afterSilence() {
        return switch (status) {
            case WAITING -> Status.AGAIN;
            case ASKED, AGAIN -> Status.CALL;
            case CALL -> Status.OVERDUE;
            default -> status;
        };
    }
}
