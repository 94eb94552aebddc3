package org.bandeng.conversation.wording;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.interpreter.llm.AnswerSchema;
import org.bandeng.interpreter.llm.Background;
import org.bandeng.interpreter.llm.ChatRequest;
import org.bandeng.interpreter.llm.Masker;
import org.bandeng.knowledge.document.Prompts;
import org.bandeng.nlu.passage.Passage;

/**
 * The request that asks a model to reword a reply. The facts stand with the instructions, so that providers cache them.
 *
 * @param tickets the script variables of the sender's latest tickets, with their first words as {@code report}
 */
record WordingPrompt(
        String message,
        FixedReply fixed,
        Background background,
        List<Map<String, String>> tickets,
        List<Passage> facts) {

    static final String REPORT = "report";

    private static final String INSTRUCTIONS = Prompts.instructions("reword-reply");
    private static final Map<String, Object> SCHEMA =
            new AnswerSchema().required("reply", AnswerSchema.TEXT).build();
    private static final List<String> STATE = List.of("line", "office", "assignee", "done");
    private static final int MAX_TOKENS = 200;
    private static final int LONGEST_MESSAGE = 600;
    private static final int LONGEST_EXCERPT = 200;

    /** Leaves out the last facts if they would not fit. */
    ChatRequest request(Masker masker) {
        for (int i = 0; i < tickets.size(); i++) {
            masker.alias(tickets.get(i).getOrDefault("ticket.number", ""), "t" + (i + 1));
            masker.hide(tickets.get(i).getOrDefault("ticket.assignee", ""));
        }
        return IntStream.iterate(facts.size(), count -> count >= 0, count -> count - 1)
                .mapToObj(count -> masker.throughout(() -> request(facts.subList(0, count), masker)))
                .filter(ChatRequest::fitsContext)
                .findFirst()
                .orElseThrow();
    }

    private ChatRequest request(List<Passage> known, Masker masker) {
        String system = INSTRUCTIONS
                + Prompts.write(Map.of(
                        "facts",
                        known.stream()
                                .map(fact -> masker.mask(fact.quotation()))
                                .toList()));
        Map<String, Object> input = Map.of(
                "earlier_tickets", background.earlierTickets(),
                "tickets",
                        tickets.stream().map(ticket -> describe(ticket, masker)).toList(),
                "turns", background.maskedTurns(masker),
                "message", Excerpt.of(masker.mask(message), LONGEST_MESSAGE),
                "fixed", masker.mask(fixed.words()),
                "follows", masker.mask(fixed.kept()));
        return ChatRequest.of(system, Prompts.write(input), MAX_TOKENS).withSchema(SCHEMA);
    }

    private static Map<String, String> describe(Map<String, String> ticket, Masker masker) {
        Map<String, String> described = new TreeMap<>();
        STATE.forEach(name -> described.put(name, masker.mask(ticket.getOrDefault("ticket." + name, ""))));
        described.put(REPORT, excerpt(ticket.getOrDefault(REPORT, ""), masker));
        described.values().removeIf(String::isEmpty);
        return described;
    }

    private static String excerpt(String text, Masker masker) {
        return Excerpt.of(masker.mask(text), LONGEST_EXCERPT);
    }

    /** Returns the office's own data in the request. What the resident wrote is none, or they could dictate a promise. */
    List<String> sources() {
        return Stream.concat(
                        tickets.stream()
                                .flatMap(ticket ->
                                        STATE.stream().map(name -> ticket.getOrDefault("ticket." + name, ""))),
                        facts.stream().map(Passage::quotation))
                .toList();
    }
}
