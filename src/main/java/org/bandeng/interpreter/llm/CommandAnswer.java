package org.bandeng.interpreter.llm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Excerpt;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.command.Label;
import tools.jackson.databind.JsonNode;

/**
 * The model's answer, reduced to what the situation allows. The model supplies no text: it only says where the resident's message
 * is cut, and the parts always make up the whole message.
 *
 * @param readings one list of labels; several if the model cannot tell which ticket is meant
 * @param scripts the category for each part of the message that has one
 */
record CommandAnswer(List<List<Label>> readings, Map<String, Script> scripts) {

    private static final int MAX_COMMANDS = 3;

    /** Away from punctuation, a shorter part could turn the meaning round: 不|是, 别|撤回. */
    private static final int SHORTEST_PART = 4;

    /** Models copy long parts less exactly, so only a part's beginning is looked for. */
    private static final int ANCHOR_LENGTH = 6;

    /** @param labels one for each target that may be meant */
    private record Named(List<Label> labels, String script, String words) {}

    /** Returns empty if the answer names anything that was not offered. */
    static Optional<CommandAnswer> read(String json, String message, Choices choices, Masker masker) {
        JsonNode commands = ChatFormat.parse(json).path("commands");
        List<Named> all = commands.valueStream()
                .map(command -> named(command, choices, masker))
                .toList();
        if (!commands.isArray()
                || all.isEmpty()
                || all.size() > MAX_COMMANDS
                || all.stream().anyMatch(each -> each.labels().isEmpty())) {
            return Optional.empty();
        }
        // Thanks beside a request is only the request.
        List<Named> parts = all.stream()
                .filter(each -> choices.isPart(each.labels().get(0)))
                .toList();
        List<Named> kept = parts.isEmpty() ? all.subList(0, 1) : parts;
        return cut(message, kept).map(texts -> of(kept, texts, choices));
    }

    private static Named named(JsonNode command, Choices choices, Masker masker) {
        String verb = ChatFormat.text(command, "do");
        String kind = ChatFormat.text(command, "kind");
        List<Label> offered = choices.named(kind.isEmpty() || verb.contains(":") ? verb : verb + ":" + kind);
        String target = ChatFormat.text(command, command.has("target") ? "target" : "ticket");
        List<Label> meant = offered.stream()
                .filter(label -> choices.targetName(label).equals(target))
                .toList();
        boolean needsNone = offered.size() == 1 && offered.get(0).target().isEmpty();
        if (meant.isEmpty() && (target.isEmpty() || target.equals("?") || needsNone)) {
            meant = offered;
        }
        return new Named(
                meant,
                ChatFormat.text(command, "script"),
                masker.unmask(ChatFormat.text(command, "words")).strip());
    }

    private static Optional<List<String>> cut(String message, List<Named> commands) {
        List<Integer> pauses = Clauses.cuts(message);
        List<String> parts = new ArrayList<>();
        int from = 0;
        for (int i = 1; i < commands.size(); i++) {
            String words = commands.get(i).words();
            int at = message.indexOf(words, from + 1);
            if (at < 0) {
                at = message.indexOf(Excerpt.start(words, ANCHOR_LENGTH), from + 1);
            }
            boolean apart = at - from >= SHORTEST_PART && message.length() - at >= SHORTEST_PART;
            if (words.isEmpty() || at < 0 || !(apart || pauses.contains(at))) {
                return Optional.empty();
            }
            parts.add(Clauses.part(message, from, at));
            from = at;
        }
        parts.add(message.substring(from));
        return Optional.of(parts);
    }

    private static CommandAnswer of(List<Named> commands, List<String> texts, Choices choices) {
        Map<String, Script> scripts = new HashMap<>();
        List<Label> first = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            String text = texts.get(i);
            choices.script(commands.get(i).script()).ifPresent(script -> scripts.put(text, script));
            first.add(commands.get(i).labels().get(0).withWords(text));
        }
        return new CommandAnswer(
                commands.size() > 1
                        ? List.of(first)
                        : commands.get(0).labels().stream()
                                .map(label -> List.of(label.withWords(texts.get(0))))
                                .toList(),
                scripts);
    }
}
