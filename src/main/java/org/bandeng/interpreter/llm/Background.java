package org.bandeng.interpreter.llm;

import java.util.List;
import java.util.Map;
import org.bandeng.chinese.Excerpt;

/**
 * What a language model is told of the sender beside the situation. It is not masked yet.
 *
 * @param senderName is masked wherever it stands; empty if it is not known
 * @param converses false if the office has not switched that on, and then the model is told none of the rest
 * @param turns the last ones that it may read, oldest first
 * @param earlierTickets whether tickets from before this conversation are on file
 */
public record Background(String senderName, boolean converses, List<Exchange> turns, boolean earlierTickets) {

    private static final int LONGEST_TURN = 200;

    /**
     * A message and the bot's reply.
     *
     * @param said empty for a tap or an exact command
     */
    public record Exchange(String said, String reply) {}

    /** Returns the turns as a prompt has them. */
    public List<Map<String, String>> maskedTurns(Masker masker) {
        return turns.stream()
                .map(turn -> Map.of(
                        "said", Excerpt.of(masker.mask(turn.said), LONGEST_TURN),
                        "then_bot", Excerpt.of(masker.mask(turn.reply), LONGEST_TURN)))
                .toList();
    }

    /** Returns what a model gets that does not converse. */
    public static Background onlyName(String senderName) {
        return new Background(senderName, false, List.of(), false);
    }

    /** Returns an empty string if there is none that the model may read. */
    String lastReply() {
        return turns.isEmpty() ? "" : turns.getLast().reply();
    }
}
