package org.bandeng.interpreter;

import java.time.Duration;
import org.bandeng.data.Coded;
import org.bandeng.notification.ChatQuestion;

/** What a person last wrote about, or the last message of ours that reached them. Their next words belong to it. */
public sealed interface Subject {

    /** A person's own subject lasts while they keep writing, with gaps up to this. */
    Duration GAP = Duration.ofMinutes(10);

    /** A message of ours is the subject until they answer, and at most this long. */
    Duration OURS = Duration.ofDays(1);

    /** The kinds, in the order of a {@link SubjectStack}. The manual lists them with these comments. */
    enum Kind implements Coded {
        /** An emergency that the sender has reported in the last hours, and has not called off. */
        ALARM,
        /** The job that a colleague has last written or heard about within a day, or has just closed. */
        JOB,
        /** The conversation that a clerk has taken over. The bot answers only what needs no clerk. */
        CLERK,
        /** A report that waits for an answer. */
        REPORT,
        /** The ticket that the sender has last written or heard about. */
        TICKET,
        /** That ticket, while it waits for a rating. */
        SURVEY,
        /** The last message of a feature, such as an announcement or a request to move a car. */
        FEATURE,
        /** The last message of a topic, a poll or a mediation. */
        TOPIC
    }

    Kind kind();

    /** Returns whether we have raised it, and the person has not written since. */
    default boolean ours() {
        return false;
    }

    /** An alarm, a question about a job or a clerk's conversation, of which the situation knows the rest. */
    record OfKind(Kind kind) implements Subject {}

    /** A colleague's job. */
    record OfJob(KnownTicket job) implements Subject {
        @Override
        public Kind kind() {
            return Kind.JOB;
        }
    }

    /** The report that is being taken. */
    record OfReport(OpenQuestion.OfDialog asked, boolean ours) implements Subject {
        @Override
        public Kind kind() {
            return Kind.REPORT;
        }
    }

    /** A ticket, with its survey. */
    record OfTicket(KnownTicket ticket, boolean ours) implements Subject {
        @Override
        public Kind kind() {
            return ticket.surveyed() == null ? Kind.TICKET : Kind.SURVEY;
        }
    }

    /** A feature's message, such as an invitation or a request to move a car. */
    record OfFeature(ChatQuestion question, boolean ours) implements Subject {
        @Override
        public Kind kind() {
            return question.isAboutTopic() ? Kind.TOPIC : Kind.FEATURE;
        }
    }
}
