package org.bandeng.interpreter.llm;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;

/**
 * What a language model is told of the sender beside the situation. It is not masked yet.
 *
 * @param senderName empty if it is not known
 * @param converses false if the office has not switched that on, and then the model is told none of the rest
 * @param turns the last ones that it may read, oldest first
 * @param tickets the script variables of the latest tickets that are not sensitive
 * @param earlierTickets whether tickets from before this conversation are on file
 */
public record Background(
        String senderName,
        boolean converses,
        List<Exchange> turns,
        List<Map<String, String>> tickets,
        boolean earlierTickets) {

    private static final int LONGEST_TURN = 200;

    /**
     * A message and the bot's reply.
     *
     * @param said empty for a tap or an exact command
     */
    public record Exchange(String said, String reply) {}

    /** Returns what a model gets that does not converse. */
    public static Background onlyName(String senderName) {
        return new Background(senderName, false, List.of(), List.of(), false);
    }

    /** Returns a copy whose turns end with the present message. A question that is a part of it may need the rest: 马桶漏水，收费吗. */
    public Background withMessage(String text) {
        List<Exchange> all =
                Stream.concat(turns.stream(), Stream.of(new Exchange(text, ""))).toList();
        return converses ? new Background(senderName, true, all, tickets, earlierTickets) : this;
    }

    /** Returns a masker for one request, which knows the names of the sender and the assignees. */
    public Masker masker() {
        Masker masker = new Masker(senderName);
        tickets.forEach(ticket -> masker.hide(ticket.getOrDefault("ticket.assignee", "")));
        return masker;
    }

    /** Masks words of the bot. They give a ticket's place as the directory names it, which no pattern may know. */
    public String mask(String words, Masker masker) {
        return masker.mask(tickets.stream()
                .map(ticket -> ticket.getOrDefault("ticket.place", ""))
                .filter(place -> !place.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .reduce(
                        words,
                        (rest, place) -> rest.contains(place) ? rest.replace(place, masker.maskPlace(place)) : rest));
    }

    /** Returns the turns as a prompt has them. */
    public List<Map<String, String>> maskedTurns(Masker masker) {
        return turns.stream()
                .map(turn -> Map.of(
                        "said",
                        Excerpt.of(masker.mask(turn.said), LONGEST_TURN),
                        "then_bot",
                        maskedReply(turn, masker)))
                .toList();
    }

    /** Returns empty if there is none that the model may read. */
    Optional<String> maskedLastReply(Masker masker) {
        return turns.isEmpty() ? Optional.empty() : Optional.of(maskedReply(turns.getLast(), masker));
    }

    private String maskedReply(Exchange turn, Masker masker) {
        return Excerpt.of(mask(turn.reply, masker), LONGEST_TURN);
    }
}
