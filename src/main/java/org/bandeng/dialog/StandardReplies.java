package org.bandeng.dialog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The replies and commands that all scripts share. */
public final class StandardReplies {

    private final Map<String, List<Template>> phrases;
    private final PhraseLookup<String> commands = new PhraseLookup<>();

    /** The names of all standard replies. */
    public static final List<String> NAMES = List.of(
            "start-over",
            "offer-person",
            "give-up",
            "which-place",
            "which-estate",
            "which-unit",
            "which-building",
            "further-noted",
            "confirm-again",
            "change-which",
            "changed",
            "once-more",
            "nothing-back",
            "cannot-undo",
            "aside-noted",
            "aside-next",
            "draft-kept",
            "resumed",
            "nothing-to-resume",
            "reminder",
            "home-used",
            "detail-noted",
            "picture-added",
            "forgotten",
            "again",
            "again-choice",
            "again-yes-no",
            "again-joins",
            "again-number",
            "again-phone",
            "again-time",
            "again-place",
            "again-image",
            "again-location",
            "again-rating");

    /** The commands that work in every script. */
    public static final List<String> COMMANDS = List.of("back", "restart", "resume", "cancel");

    /** The placeholders that a standard reply may use. */
    public static final Set<String> PLACEHOLDERS = Set.of("title", "titles", "words", "label", "value", "place");

    /**
     * @param phrases the templates for each of {@link #NAMES}; retry prompts have one per attempt
     * @param words the trigger phrases for each of {@link #COMMANDS}
     */
    public StandardReplies(Map<String, List<Template>> phrases, Map<String, List<String>> words) {
        this.phrases = Map.copyOf(phrases);
        COMMANDS.forEach(
                command -> words.getOrDefault(command, List.of()).forEach(word -> commands.add(word, command)));
    }

    String render(String name, Map<String, String> values) {
        return render(name, 0, values);
    }

    ReplyPart part(ReplyPart.Kind kind, String name, Map<String, String> values) {
        Template wording =
                phrases.getOrDefault(name, List.of()).stream().findFirst().orElse(new Template(""));
        Map<String, String> all = new HashMap<>(values);
        wording.names().forEach(blank -> all.putIfAbsent(blank, ""));
        return new ReplyPart(kind, wording, all);
    }

    /** Renders the variant for an attempt, counted from 0. The last variant repeats. */
    String render(String name, int time, Map<String, String> values) {
        List<Template> wordings = phrases.getOrDefault(name, List.of());
        return wordings.isEmpty()
                ? ""
                : wordings.get(Math.min(time, wordings.size() - 1)).fill(value -> values.getOrDefault(value, ""));
    }

    /** Whether the text is a trigger phrase of the command. */
    public boolean isCommand(String command, String said) {
        return commands.find(said).filter(command::equals).isPresent();
    }
}
