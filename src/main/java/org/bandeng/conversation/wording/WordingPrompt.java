package org.bandeng.conversation.wording;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.llm.AnswerSchema;
import org.bandeng.interpreter.llm.Background;
import org.bandeng.interpreter.llm.ChatRequest;
import org.bandeng.interpreter.llm.Masker;
import org.bandeng.knowledge.document.Prompts;
import org.bandeng.nlu.passage.Passage;

/**
 * The request that asks a model to reword a reply. The facts stand with the instructions, so that providers cache them.
 *
 * @param tickets those that the reply may mention
 */
record WordingPrompt(
        String message, FixedReply fixed, Background background, List<KnownTicket> tickets, List<Passage> facts) {

    private static final String INSTRUCTIONS = Prompts.instructions("reword-reply");
    private static final Map<String, Object> SCHEMA =
            new AnswerSchema().required("reply", AnswerSchema.TEXT).build();
    private static final List<String> STATE = List.of("line", "office", "assignee", "done");
    private static final int MAX_TOKENS = 200;
    private static final int LONGEST_MESSAGE = 600;
    private static final int LONGEST_REPORT = 200;

    /** Leaves out the last facts if they would not fit. */
    ChatRequest request(Masker masker) {
        List<Map<String, String>> known = background.tickets();
        for (int i = 0; i < known.size(); i++) {
            masker.alias(numberOf(known.get(i)), "t" + (i + 1));
        }
        return IntStream.iterate(facts.size(), count -> count >= 0, count -> count - 1)
                .mapToObj(count -> masker.throughout(() -> request(facts.subList(0, count), masker)))
                .filter(ChatRequest::fitsContext)
                .findFirst()
                .orElseThrow();
    }

    private ChatRequest request(List<Passage> given, Masker masker) {
        List<String> masked = given.stream()
                .map(fact -> masker.mask(Prompts.withSubject(fact)))
                .toList();
        Map<String, Object> input = Map.of(
                "earlier_tickets", background.earlierTickets(),
                "tickets",
                        tickets.stream()
                                .flatMap(ticket -> describe(ticket, masker).stream())
                                .toList(),
                "turns", background.maskedTurns(masker),
                "message", Excerpt.of(masker.mask(message), LONGEST_MESSAGE),
                "fixed", background.mask(fixed.words(), masker),
                "follows", background.mask(fixed.kept(), masker));
        return ChatRequest.of(INSTRUCTIONS + Prompts.write(Map.of("facts", masked)), Prompts.write(input), MAX_TOKENS)
                .withSchema(SCHEMA);
    }

    private Optional<Map<String, String>> describe(KnownTicket ticket, Masker masker) {
        return variablesOf(ticket).map(variables -> {
            Map<String, String> described = new TreeMap<>();
            STATE.forEach(name ->
                    described.put(name, background.mask(variables.getOrDefault("ticket." + name, ""), masker)));
            described.put("report", Excerpt.of(masker.mask(ticket.words()), LONGEST_REPORT));
            described.values().removeIf(String::isEmpty);
            return described;
        });
    }

    /** Checks the model's words against the office's own data. What the resident wrote is none, or they could dictate a promise. */
    boolean allows(String reworded) {
        Stream<String> states = tickets.stream()
                .flatMap(ticket -> variablesOf(ticket).stream())
                .flatMap(variables -> STATE.stream().map(name -> variables.getOrDefault("ticket." + name, "")));
        return fixed.allows(
                reworded,
                states.toList(),
                facts.stream().map(Passage::quotation).toList());
    }

    private Optional<Map<String, String>> variablesOf(KnownTicket ticket) {
        return background.tickets().stream()
                .filter(variables -> numberOf(variables).equals(ticket.number()))
                .findFirst();
    }

    private static String numberOf(Map<String, String> variables) {
        return variables.getOrDefault("ticket.number", "");
    }
}
