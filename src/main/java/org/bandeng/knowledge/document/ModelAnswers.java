package org.bandeng.knowledge.document;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.Owner;
import org.bandeng.interpreter.llm.AnswerSchema;
import org.bandeng.interpreter.llm.Background;
import org.bandeng.interpreter.llm.ChatClient;
import org.bandeng.interpreter.llm.ChatRequest;
import org.bandeng.interpreter.llm.Masker;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.EstateKnowledge.Item;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.Passages;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/** Has the language model answer from passages, and checks what it says. */
@Component
@RequiredArgsConstructor
@Slf4j
class ModelAnswers {

    private static final String INSTRUCTIONS = Prompts.instructions("document-answer");
    private static final String ABOUT_STANDING = Prompts.instructions("standing-knowledge");
    private static final Map<String, Object> SCHEMA = new AnswerSchema()
            .required("answer", AnswerSchema.TEXT)
            .required("sources", Map.of("type", "array", "items", Map.of("type", "integer")))
            .optional("partial", Map.of("type", "boolean"))
            .build();

    private static final int MAX_TOKENS = 300;
    private static final int MAX_SENTENCES = 2;
    private static final int LONGEST_ANSWER = 200;

    /** As long as an FAQ answer, so that the reply fits one message. */
    private static final int LONGEST_QUOTATION = 370;

    private final ChatClient model;

    boolean isAvailable() {
        return model.isConfigured();
    }

    boolean converses() {
        return model.converses();
    }

    /**
     * Asks the model.
     *
     * @return {@link FoundAnswer#NONE} if it finds no answer; {@link FoundAnswer#REJECTED} if it states what its sources do not;
     *     those sources if the {@link WordingGuard} objects to its words;
     *     empty if it fails or does not keep to the form
     */
    Mono<FoundAnswer> ask(Enquiry enquiry, SourceMaterial material, LocalDate today, Background background) {
        if (material.all().isEmpty()) {
            return Mono.just(FoundAnswer.NONE);
        }
        Masker masker = background.masker();
        // The standing passages are masked first, so that their placeholders are the same in every request.
        ChatRequest request = masker.throughout(() -> ChatRequest.of(
                system(material, masker),
                Prompts.write(question(enquiry, material, today, background, masker)),
                MAX_TOKENS));
        if (!request.fitsContext()) {
            return ask(enquiry, material.shorter(), today, background);
        }
        return model.complete(request.withSchema(SCHEMA))
                .flatMap(reply -> Mono.justOrEmpty(Prompts.read(reply)))
                .filter(reply -> reply.path("answer").isString())
                .flatMap(reply -> checked(
                                masker.unmask(reply.path("answer").asString()).strip(),
                                cited(reply, material.all()),
                                enquiry)
                        .map(answer -> answer.withPartial(!answer.text().isEmpty()
                                && reply.path("partial").asBoolean(false))));
    }

    private static String system(SourceMaterial material, Masker masker) {
        return material.standing().isEmpty()
                ? INSTRUCTIONS
                : INSTRUCTIONS
                        + ABOUT_STANDING
                        + Prompts.write(Map.of("passages", numbered(material.standing(), 1, masker)));
    }

    private static List<Map<String, Object>> numbered(List<Item> items, int first, Masker masker) {
        return Prompts.numbered(items.stream().map(Item::passage).toList(), first, masker);
    }

    private static Map<String, Object> question(
            Enquiry enquiry, SourceMaterial material, LocalDate today, Background background, Masker masker) {
        Map<String, Object> request = new HashMap<>();
        request.put("today", today.toString());
        request.put("passages", numbered(material.found(), material.standing().size() + 1, masker));
        request.put("question", masker.mask(enquiry.words()));
        if (!background.turns().isEmpty()) {
            request.put("turns", background.maskedTurns(masker));
        }
        if (enquiry.isFollowUp()) {
            request.put("earlier", masker.mask(enquiry.earlier()));
        }
        Enquiry.AboutTicket ticket = enquiry.ticket();
        if (ticket != null) {
            Map<String, String> facts = new TreeMap<>(ticket.facts());
            facts.put("report", ticket.report());
            facts.replaceAll((name, value) -> masker.mask(value));
            request.put("ticket", facts);
        }
        return request;
    }

    private static List<Item> cited(JsonNode reply, List<Item> passages) {
        return reply.path("sources")
                .valueStream()
                .map(id -> id.asInt(0))
                .filter(id -> id >= 1 && id <= passages.size())
                .sorted()
                .map(id -> passages.get(id - 1))
                .toList();
    }

    /** What the resident wrote is no source, or they could have the bot confirm any price. */
    private static Mono<FoundAnswer> checked(String answer, List<Item> items, Enquiry enquiry) {
        List<Passage> cited = items.stream().map(Item::passage).toList();
        List<String> sources = new ArrayList<>();
        cited.forEach(passage -> sources.add(passage.source() + "\n" + passage.quotation()));
        Enquiry.AboutTicket ticket = enquiry.ticket();
        sources.addAll(ticket == null ? List.of() : ticket.facts().values());
        if (answer.contains("<") || !FactGuard.unsupported(answer, sources).isEmpty()) {
            log.info("The language model stated something that its sources do not, so its answer is dropped");
            return Mono.just(FoundAnswer.REJECTED);
        }
        if (answer.isEmpty() || cited.isEmpty()) {
            return Mono.just(FoundAnswer.NONE);
        }
        if (answer.length() > LONGEST_ANSWER || Passages.sentences(answer).size() > MAX_SENTENCES) {
            return Mono.empty();
        }
        String source = cited.stream().map(Passage::source).distinct().collect(Collectors.joining("、"));
        Owner owner = items.getFirst().owner();
        if (WordingGuard.objections(answer, sources).isEmpty()) {
            return Mono.just(new FoundAnswer(answer, source, true, owner));
        }
        log.info("The language model's answer may promise something, so its sources are quoted instead");
        String quoted = cited.stream().map(Passage::quotation).distinct().collect(Collectors.joining("\n"));
        return Mono.just(
                quoted.length() > LONGEST_QUOTATION
                        ? FoundAnswer.REJECTED
                        : new FoundAnswer(quoted, source, false, owner));
    }
}
