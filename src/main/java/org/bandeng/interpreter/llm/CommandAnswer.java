package org.bandeng.interpreter.llm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.Place;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.Label;
import tools.jackson.databind.JsonNode;

/**
 * The model's answer, reduced to what the situation allows. The model supplies no text: it only says where the resident's message
 * is cut, and the parts always make up the whole message.
 *
 * @param readings one list of labels; several if the model cannot tell which ticket is meant
 * @param scripts the category for each part of the message that has one
 * @param places for each part that names several places, the words that say where the fault is
 */
record CommandAnswer(List<List<Label>> readings, Map<String, Script> scripts, Map<String, String> places) {

    private static final int MAX_COMMANDS = 3;

    /** Away from punctuation, a shorter part could turn the meaning round: 不|是, 别|撤回. */
    private static final int SHORTEST_PART = 4;

    /** Models copy long parts less exactly, so only a part's beginning is looked for. */
    private static final int ANCHOR_LENGTH = 6;

    /** An estate and its building are two placeholders. The words after them may name a floor or a side. */
    private static final Pattern PLACE = Pattern.compile("(?:<(?:p|number)[0-9]+>(?:小区)?的?)++[^<\\p{P}]*+");

    /** @param labels one for each target that may be meant */
    private record Named(List<Label> labels, String script, String place, String words) {}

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
        return cut(message, kept).map(texts -> of(kept, texts, choices, masker));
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
                ChatFormat.text(command, "place").replaceFirst("^<?([a-z0-9]*).*", "<$1>"),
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

    private static CommandAnswer of(List<Named> commands, List<String> texts, Choices choices, Masker masker) {
        Map<String, Script> scripts = new HashMap<>();
        Map<String, String> places = new HashMap<>();
        List<Label> first = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            String text = texts.get(i);
            choices.script(commands.get(i).script()).ifPresent(script -> scripts.put(text, script));
            placeIn(text, commands.get(i).place(), masker).ifPresent(place -> places.put(text, place));
            first.add(commands.get(i).labels().get(0).withWords(text));
        }
        return new CommandAnswer(
                commands.size() > 1
                        ? List.of(first)
                        : commands.get(0).labels().stream()
                                .map(label -> List.of(label.withWords(texts.get(0))))
                                .toList(),
                scripts,
                places);
    }

    /** Returns empty if the text leaves no choice, or lacks the placeholder. */
    private static Optional<String> placeIn(String text, String placeholder, Masker masker) {
        List<String> named = PLACE.matcher(masker.mask(text))
                .results()
                .map(MatchResult::group)
                .toList();
        return named.stream()
                .filter(place -> named.size() > 1 && place.contains(placeholder))
                .findFirst()
                .map(masker::unmask);
    }

    /** Returns a report at the place that the model has chosen, and any other command as it is. */
    Command located(Command command, MessageReader reader) {
        return command instanceof DialogCommand.Start start && !places.isEmpty()
                ? DialogCommand.Start.of(
                        start.requests().stream()
                                .map(each -> located(each, reader))
                                .toList(),
                        start.replaces())
                : command;
    }

    private Input.Words located(Input.Words request, MessageReader reader) {
        return places.entrySet().stream()
                .filter(part -> request.text().contains(part.getKey()))
                .findFirst()
                .map(part -> request.at(completed(part.getValue(), request.place(), reader)))
                .orElse(request);
    }

    /** A bare unit or room lies in the building that the whole report names. */
    private static PlaceMatch completed(String words, PlaceMatch whole, MessageReader reader) {
        Place around = whole.isOne() ? reader.placeWithId(whole.one().value()) : null;
        PlaceMatch own = reader.words(words, "", around == null ? null : reader.buildingOf(around))
                .place();
        if (own.named()) {
            return own;
        }
        String room = around == null ? "" : reader.detailAt(around, words);
        return around == null || room.isEmpty()
                ? whole
                : new PlaceMatch(MessageReader.only(around, room).places(), whole.complete(), true, whole.wide());
    }
}
