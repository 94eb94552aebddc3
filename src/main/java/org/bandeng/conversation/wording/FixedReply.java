package org.bandeng.conversation.wording;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.knowledge.document.WordingGuard;

/**
 * A fixed reply, divided into what a model may reword and what follows its words unchanged. Pure.
 *
 * @param kept advice, and every sentence with an emergency number; may be empty
 */
record FixedReply(String words, String kept) {

    /** The most characters that a model may write. An older resident reads them at a glance. */
    static final int LONGEST = 70;

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=。)");
    private static final Pattern EMERGENCY_NUMBER = Pattern.compile("(?<![0-9])(?:110|119|120)(?![0-9])");

    /** The conversation would not wait for the answer to a model's question. */
    private static final Pattern NOT_A_STATEMENT = Pattern.compile("[?？\\v]");

    /** @param lines as the resident would read them */
    static FixedReply of(List<ReplyPart> lines) {
        StringBuilder words = new StringBuilder();
        StringBuilder kept = new StringBuilder();
        for (ReplyPart line : ReplyComposer.inOrder(lines)) {
            SENTENCE_END.splitAsStream(line.text()).forEach(sentence -> {
                boolean stays = line.is(ReplyPart.Kind.ADVICE)
                        || EMERGENCY_NUMBER.matcher(sentence).find();
                (stays ? kept : words).append(sentence);
            });
        }
        return new FixedReply(words.toString(), kept.toString());
    }

    /** A link would be lost in other words. */
    boolean hasWordsToChange() {
        return !words.isBlank() && !words.contains("<");
    }

    /**
     * Returns whether a model's words may be sent in place of the fixed ones.
     *
     * @param states those of the tickets that the model was told of
     * @param facts the office's facts that it was given
     */
    boolean allows(String reworded, List<String> states, List<String> facts) {
        String known = words + "\n" + String.join("\n", states);
        return !reworded.isBlank()
                && reworded.codePointCount(0, reworded.length()) <= LONGEST
                && !NOT_A_STATEMENT.matcher(reworded).find()
                && Claims.haveSameActs(words + kept, reworded + kept)
                && Claims.areTrue(reworded, known)
                && WordingGuard.objections(
                                reworded,
                                Stream.of(List.of(words), states, facts)
                                        .flatMap(List::stream)
                                        .toList())
                        .isEmpty();
    }
}
