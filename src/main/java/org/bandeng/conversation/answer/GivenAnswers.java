package org.bandeng.conversation.answer;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.knowledge.FoundAnswer;
import org.jspecify.annotations.Nullable;

/**
 * The answers that a resident has just got, so that none is given twice.
 *
 * @param hashes the hash codes of each answer, alone and with its question
 * @param at when the last one was given
 */
public record GivenAnswers(List<Integer> hashes, Instant at) {

    /** After this time an answer has scrolled out of sight and may be given again. */
    private static final Duration REMEMBERED = Duration.ofMinutes(30);

    private static final int MAX_HASHES = 20;

    public static final GivenAnswers NONE = new GivenAnswers(List.of(), Instant.EPOCH);

    public GivenAnswers {
        hashes = List.copyOf(hashes);
    }

    public boolean isRecent(Instant now) {
        return at.plus(REMEMBERED).isAfter(now);
    }

    /** A resident who sends the very same question again has probably missed the answer, and gets it again. */
    boolean allow(String question, FoundAnswer answer) {
        return !hashes.contains(answer.text().hashCode()) || hashes.contains((question + answer.text()).hashCode());
    }

    /**
     * Returns null for a common answer that was just given. A nearer owner's becomes a rejected one, because a further owner's answer
     * would contradict it.
     */
    @Nullable FoundAnswer unlessRepeated(String question, FoundAnswer answer) {
        if (answer.isRejected() || allow(question, answer)) {
            return answer;
        }
        return answer.owner().isEverybody() ? null : FoundAnswer.REJECTED.withOwner(answer.owner());
    }

    public GivenAnswers with(String question, FoundAnswer answer, Instant now) {
        Stream<Integer> added = Stream.of(answer.text().hashCode(), (question + answer.text()).hashCode());
        return new GivenAnswers(
                Stream.concat(added, hashes.stream()).limit(MAX_HASHES).toList(), now);
    }
}
