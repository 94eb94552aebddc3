package org.bandeng.interpreter.llm;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.slot.ChoiceSlot;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.notification.ChatQuestion;
import org.springframework.core.io.ClassPathResource;

/**
 * The request that asks the model for a message's commands. Apart from the bot's last reply it holds no time, ticket number or id, so
 * it is the same in every run and its answer can be recorded. All that varies comes last, so that providers cache the rest.
 */
final class CommandPrompt {

    static final String INSTRUCTIONS = read("llm/interpreter.txt");

    /** Enough for three commands with their words. */
    static final int ANSWER_TOKENS = 400;

    private static final int MESSAGE_LENGTH = 600;
    private static final int EXCERPT_LENGTH = 80;
    private static final int STORY_LENGTH = 400;

    private static final int SCRIPT_EXAMPLES = 3;
    private static final int MAX_COMMANDS = 3;

    /** These verbs have many kinds, which are offered together. */
    private static final Set<String> FAMILIES = Set.of("AskAbout", "Rate", "Feature");

    /** One for each release of the scripts, because masking their examples takes longer than all the rest. */
    private static final Cache<Scripts, String> SYSTEM_TEXTS =
            Caffeine.newBuilder().weakKeys().build();

    private final Situation situation;
    private final Choices choices;
    private final Masker masker;

    CommandPrompt(Situation situation, Choices choices, Masker masker) {
        this.situation = situation;
        this.choices = choices;
        this.masker = masker;
        for (int i = 0; i < choices.tickets().size(); i++) {
            masker.alias(choices.tickets().get(i).number(), "t" + (i + 1));
        }
    }

    ChatRequest request(Message message, Background background, TurnExamples examples) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < choices.tickets().size(); i++) {
            KnownTicket ticket = choices.tickets().get(i);
            boolean today = background.converses() && ticket.today() && ticket.isOpen();
            lines.add("ticket t" + (i + 1) + ": " + join(describe(ticket, message), today ? "for today already" : ""));
        }
        for (int i = 0; i < situation.questions().size(); i++) {
            lines.add("question q" + (i + 1) + ": "
                    + describe(situation.questions().get(i)));
        }
        if (!situation.asked().isEmpty()) {
            lines.add("answered: " + excerpt(situation.asked()));
        }
        if (lines.isEmpty()) {
            lines.add("no ticket, no open question");
        }
        if (background.converses()) {
            lines.add("tickets from earlier days on file: " + (background.earlierTickets() ? "yes" : "no"));
        }
        background.maskedLastReply(masker).ifPresent(reply -> lines.add("bot's last reply: " + quote(reply)));
        String masked = cut(masker.mask(message.text()), MESSAGE_LENGTH);
        lines.addAll(allowed());
        lines.add("message: " + quote(masked));
        lines.add("similar:");
        lines.addAll(examples.nearest(masked, situation, choices.targetsByName().keySet()));
        return ChatRequest.of(system(), String.join("\n", lines), ANSWER_TOKENS).withSchema(schema());
    }

    private String system() {
        return SYSTEM_TEXTS.get(
                situation.scripts(),
                scripts -> INSTRUCTIONS
                        + choices.scripts().stream()
                                .map(CommandPrompt::describe)
                                .collect(Collectors.joining("\n")));
    }

    private static String describe(Script script) {
        if (script.name().equals("other")) {
            // Its examples teach the category model what is no report at all.
            return "- other: " + script.title();
        }
        Stream<String> cues = Stream.concat(
                script.head().about().stream(),
                script.head().examples().stream().limit(SCRIPT_EXAMPLES));
        return "- %s: %s (%s)"
                .formatted(script.name(), script.title(), new Masker().mask(cues.collect(Collectors.joining(" / "))));
    }

    private String describe(KnownTicket ticket, Message message) {
        boolean secret = situation.isScript(ticket.script(), ModelGuard::isSensitive);
        return join(
                secret ? "(withheld)" : ticket.script(),
                secret || !ticket.isOwn() ? "" : excerpt(ticket.words()),
                secret ? "" : story(ticket, message),
                secret || ticket.place().isEmpty() ? "" : "at " + masker.maskPlace(ticket.place()),
                ticket.isOwn() ? "" : "a neighbour's, followed",
                ticket.status().name().toLowerCase(Locale.ROOT),
                ticket.surveyed() == null ? "" : "rating awaited",
                ticket.rated() ? "just rated" : "",
                ticket.listed() == 0 ? "" : "just listed as number " + ticket.listed(),
                "last talked about " + age(ticket.told()));
    }

    private String story(KnownTicket ticket, Message message) {
        String story = situation.storyOf(ticket).stream()
                .filter(piece -> !ModelGuard.withholdsEarlier(situation, message, piece))
                .map(piece -> masker.mask(message.reader().mask(piece)))
                .collect(Collectors.joining(" / "));
        return story.isEmpty() ? "" : "went on " + quote(cut(story, STORY_LENGTH));
    }

    private String describe(OpenQuestion question) {
        if (question instanceof OpenQuestion.OfDialog asked) {
            return describeDialog(asked);
        }
        if (question instanceof OpenQuestion.OfFeature asked) {
            return join(
                    "a poll, invitation or topic",
                    excerpt(asked.question().context()),
                    "awaits " + asked.type(),
                    options(asked.question().options().stream().map(ChatQuestion.Option::caption)),
                    asked.recency() == OpenQuestion.Recency.ADJACENT ? "just asked" : "asked earlier");
        }
        List<String> numbers =
                ((OpenQuestion.OfConfirmation) question).waiting().tickets();
        return "asks to confirm: " + question.type() + " " + masker.mask(String.join(", ", numbers));
    }

    /** The question is sent as the script has it, without the values that were filled in. */
    private String describeDialog(OpenQuestion.OfDialog asked) {
        String wording = DialogEngine.pendingQuestion(situation.scripts(), situation.dialog())
                .map(question -> question.text().variants().get(0).text())
                .orElse(asked.label());
        Stream<String> options = asked.slot() instanceof ChoiceSlot choice
                ? choice.options().values().stream().map(ChoiceSlot.Option::label)
                : Stream.empty();
        return join(
                "script " + asked.script() + " asks " + excerpt(wording),
                "awaits " + (asked.vague() ? "what is wrong" : asked.type()),
                options(options),
                asked.context().optional() ? "optional" : "",
                situation.isTakingReport() ? "unfinished report " + excerpt(asked.opening()) : "",
                "asked " + age(asked.age()));
    }

    private String options(Stream<String> captions) {
        String all = captions.map(this::excerpt).collect(Collectors.joining(" "));
        return all.isEmpty() ? "" : "options " + all;
    }

    private static String age(Duration age) {
        if (age.toHours() < 1) {
            return "within the hour";
        }
        return age.toDays() < 1 ? "hours ago" : age.toDays() < 7 ? "days ago" : "weeks ago";
    }

    private List<String> allowed() {
        Map<List<String>, List<String>> namesByTargets = new LinkedHashMap<>();
        choices.targetsByName().forEach((name, targets) -> {
            String verb = name.replaceFirst(":.*", "");
            String shown = FAMILIES.contains(verb) ? verb + ":*" : name;
            Stream.of(
                            targets.stream().filter(String::isEmpty).toList(),
                            targets.stream().filter(each -> !each.isEmpty()).toList())
                    .filter(group -> !group.isEmpty())
                    .forEach(group -> namesByTargets
                            .computeIfAbsent(group, key -> new ArrayList<>())
                            .add(shown));
        });
        return namesByTargets.entrySet().stream()
                .map(group -> "allowed%s: %s"
                        .formatted(
                                group.getKey().contains("") ? "" : " for " + String.join(" ", group.getKey()),
                                group.getValue().stream().distinct().collect(Collectors.joining(" "))))
                .toList();
    }

    private Map<String, Object> schema() {
        Map<String, List<String>> targets = choices.targetsByName();
        List<String> names = Stream.concat(targets.values().stream().flatMap(List::stream), Stream.of("", "?"))
                .distinct()
                .sorted()
                .toList();
        List<String> scripts = Stream.concat(choices.scripts().stream().map(Script::name), Stream.of(""))
                .toList();
        Map<String, Object> command = new AnswerSchema()
                .required("do", Map.of("enum", List.copyOf(targets.keySet())))
                .optional("target", Map.of("enum", names))
                .optional("script", Map.of("enum", scripts))
                .optional("place", AnswerSchema.TEXT)
                .optional("words", AnswerSchema.TEXT)
                .build();
        return new AnswerSchema()
                .required(
                        "commands", Map.of("type", "array", "items", command, "minItems", 1, "maxItems", MAX_COMMANDS))
                .build();
    }

    private String excerpt(String text) {
        return quote(cut(masker.mask(text), EXCERPT_LENGTH));
    }

    private static String cut(String text, int length) {
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length)) + "…";
    }

    /** As a JSON string, a resident's text cannot pass for another line of the prompt. */
    private static String quote(String text) {
        return ChatFormat.JSON.writeValueAsString(text);
    }

    private static String join(String... facts) {
        return Stream.of(facts).filter(fact -> !fact.isEmpty()).collect(Collectors.joining("; "));
    }

    private static String read(String resource) {
        try {
            return new ClassPathResource(resource)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged " + resource + " cannot be read", e);
        }
    }
}
