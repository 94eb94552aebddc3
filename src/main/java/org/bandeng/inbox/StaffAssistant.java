package org.bandeng.inbox;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.Markup;
import org.bandeng.community.ResidentId;
import org.bandeng.data.ValidationException;
import org.bandeng.inbox.ConversationExcerpts.Line;
import org.bandeng.inbox.ConversationExcerpts.Selection;
import org.bandeng.interpreter.llm.AnswerSchema;
import org.bandeng.interpreter.llm.ChatClient;
import org.bandeng.interpreter.llm.ChatRequest;
import org.bandeng.interpreter.llm.Masker;
import org.bandeng.knowledge.document.DocumentService;
import org.bandeng.knowledge.document.Prompts;
import org.bandeng.knowledge.document.WordingGuard;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.publishing.PublishedDialogs;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;

/** Drafts a reply and sums a conversation up. Both fail with a {@link ValidationException} that says why there is none. */
@Service
@RequiredArgsConstructor
public class StaffAssistant {

    private static final String DRAFT = Prompts.instructions("draft-reply");
    private static final String SUMMARY = Prompts.instructions("summary");
    /** A clerk can wait longer than WeChat, and a conversation is longer than a message. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_TOKENS = 400;
    private static final int PASSAGES = 4;
    private static final int SEARCHED_MESSAGES = 3;
    private static final int LONGEST_TITLE = 24;
    private static final int LONGEST_SUMMARY = 300;

    private final ChatClient model;
    private final ConversationExcerpts excerpts;
    private final DocumentService documents;
    private final PublishedDialogs dialogs;

    /**
     * A model's text for a person to check.
     *
     * @param title empty for a draft
     * @param unsupported the numbers, dates, links, promises and admissions that stand in none of its sources
     */
    public record Suggestion(String title, String text, List<String> unsupported) {}

    public boolean isAvailable() {
        return model.isConfigured();
    }

    public Mono<Suggestion> draft(ResidentId resident, StaffUser user) {
        return excerpts.of(resident, user)
                .flatMap(selection -> passagesFor(selection).flatMap(passages -> {
                    Masker masker = new Masker(selection.residentName());
                    Map<String, Object> request = masker.throughout(() -> request(selection, passages, masker));
                    // A price that only the resident has named is not confirmed.
                    List<String> sources = sources(selection, List.of("staff"));
                    passages.forEach(passage -> sources.add(passage.source() + "\n" + passage.quotation()));
                    return ask(DRAFT, request, List.of("reply"))
                            .map(reply -> suggestion(
                                    "", text(reply, "reply", masker, StaffReplyService.MAX_LENGTH), sources));
                }));
    }

    public Mono<Suggestion> summary(ResidentId resident, StaffUser user) {
        return excerpts.of(resident, user).flatMap(selection -> {
            Masker masker = new Masker(selection.residentName());
            return ask(SUMMARY, masker.throughout(() -> request(selection, masker)), List.of("title", "summary"))
                    .map(reply -> suggestion(
                            text(reply, "title", masker, LONGEST_TITLE),
                            text(reply, "summary", masker, LONGEST_SUMMARY),
                            sources(selection, List.of("staff", "resident"))));
        });
    }

    private Mono<List<Passage>> passagesFor(Selection selection) {
        List<Line> lines = selection.lines();
        String latest = Stream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1)
                .map(lines::get)
                .filter(line -> line.author().equals("resident"))
                .limit(SEARCHED_MESSAGES)
                .map(Line::text)
                .collect(Collectors.joining(" "));
        return documents.searchAt(
                selection.place(),
                PASSAGES,
                index -> index.related(latest, dialogs.release().understanding().vectorizer(), PASSAGES));
    }

    private static Map<String, Object> request(Selection selection, List<Passage> passages, Masker masker) {
        Map<String, Object> request = request(selection, masker);
        request.put("passages", Prompts.numbered(passages, masker));
        return request;
    }

    private static Map<String, Object> request(Selection selection, Masker masker) {
        Map<String, Object> request = new HashMap<>();
        List<Map<String, String>> tickets = new ArrayList<>();
        for (Map<String, String> facts : selection.tickets()) {
            String name = "t" + (tickets.size() + 1);
            masker.alias(facts.getOrDefault("number", ""), name);
            Map<String, String> masked = new TreeMap<>(facts);
            masked.replaceAll((key, value) -> key.equals("number") ? "<" + name + ">" : masker.mask(value));
            tickets.add(masked);
        }
        request.put("tickets", tickets);
        request.put(
                "conversation",
                selection.lines().stream()
                        .map(line -> Map.of(line.author(), ConversationExcerpts.shortened(masker.mask(line.text()))))
                        .toList());
        return request;
    }

    private static List<String> sources(Selection selection, List<String> authors) {
        return Stream.concat(
                        selection.lines().stream()
                                .filter(line -> authors.contains(line.author()))
                                .map(Line::text),
                        selection.tickets().stream().flatMap(facts -> facts.values().stream()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private Mono<JsonNode> ask(String instructions, Map<String, Object> request, List<String> fields) {
        AnswerSchema schema = new AnswerSchema();
        fields.forEach(field -> schema.required(field, AnswerSchema.TEXT));
        return model.complete(ChatRequest.of(instructions, Prompts.write(request), MAX_TOKENS)
                        .withSchema(schema.build())
                        .withTimeout(TIMEOUT))
                .flatMap(reply -> Mono.justOrEmpty(Prompts.read(reply)))
                .filter(reply -> fields.stream()
                        .map(reply::path)
                        .allMatch(field -> field.isString() && !field.asString().isBlank()))
                .switchIfEmpty(ValidationException.error("assistant-failed"));
    }

    private static String text(JsonNode reply, String field, Masker masker, int longest) {
        return Excerpt.of(
                Markup.strip(masker.unmaskOrDrop(reply.path(field).asString())).strip(), longest);
    }

    private static Suggestion suggestion(String title, String text, List<String> sources) {
        return new Suggestion(title, text, WordingGuard.warnings(title + "\n" + text, sources));
    }
}
