package org.bandeng.conversation.state;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import lombok.With;
import org.bandeng.interpreter.Situation;
import org.bandeng.notification.ChatQuestion;
import org.jspecify.annotations.Nullable;

/**
 * The subject of a resident's last message.
 *
 * @param ticket its number; empty if the subject is no ticket
 * @param question null if the subject is no feature's message
 * @param added whether the message only added to the subject
 * @param otherMatter the latest added words that might be another matter; empty if there are none
 * @param story the messages that have gone on with the ticket's report, in order
 * @param offered whether a reply has offered 另一件事 for this subject
 */
public record StoredSubject(
        String ticket,
        @Nullable ChatQuestion question,
        Instant at,
        boolean added,
        @With String otherMatter,
        @With List<String> story,
        @With Boolean offered) {

    public StoredSubject {
        // Both are missing in states that an earlier release stored.
        story = List.copyOf(Objects.requireNonNullElse(story, List.of()));
        offered = Boolean.TRUE.equals(offered);
    }

    public Situation.Latest latest(Instant now) {
        return new Situation.Latest(ticket, question, false, Duration.between(at, now), otherMatter, story);
    }
}
