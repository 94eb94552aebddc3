package org.bandeng.studio;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes stories as YAML in the style of the hand-written files. */
final class StoryWriter {

    private StoryWriter() {}

    /** Returns the YAML of the stories, with the given turns in place of their own. */
    static String toYaml(List<Story> stories, List<List<Story.Turn>> turns) {
        StringBuilder yaml = new StringBuilder("stories:\n");
        for (int i = 0; i < stories.size(); i++) {
            yaml.append(i == 0 ? "" : "\n").append(story(stories.get(i), turns.get(i)));
        }
        return yaml.toString();
    }

    private static String story(Story story, List<Story.Turn> turns) {
        StringBuilder yaml = new StringBuilder("  - case: " + scalar(story.title()) + "\n");
        if (!story.now().equals(StoryFile.NOW)) {
            yaml.append("    now: ").append(story.now()).append('\n');
        }
        line(yaml, "home", story.home());
        line(yaml, "on", story.event());
        map(yaml, "    ", "given", story.given());
        map(yaml, "    ", "offered", story.offered());
        map(yaml, "    ", "known", story.known());
        map(yaml, "    ", "outcome", story.outcome());
        Map<String, String> outages = new LinkedHashMap<>();
        story.office().outages().forEach((utility, place) -> outages.put(utility.code(), place));
        map(yaml, "    ", "outages", outages);
        map(yaml, "    ", "documents", story.office().documents());
        map(yaml, "    ", "features", story.office().features());
        yaml.append("    turns:\n");
        turns.forEach(turn -> yaml.append(turn(turn)));
        return yaml.toString();
    }

    private static void line(StringBuilder yaml, String key, String value) {
        if (!value.isEmpty()) {
            yaml.append("    ").append(key).append(": ").append(scalar(value)).append('\n');
        }
    }

    private static void map(StringBuilder yaml, String indent, String key, Map<String, String> values) {
        if (!values.isEmpty()) {
            yaml.append(indent).append(key).append(":\n");
            values.forEach((name, value) -> yaml.append(indent)
                    .append("  ")
                    .append(name)
                    .append(": ")
                    .append(scalar(value))
                    .append('\n'));
        }
    }

    private static String turn(Story.Turn turn) {
        StringBuilder yaml = new StringBuilder("      - " + inputLine(turn) + "\n");
        if (Map.of().equals(turn.opens())) {
            yaml.append("        opens: {}\n");
        } else if (turn.opens() != null) {
            map(yaml, "        ", "opens", turn.opens());
        }
        if (!turn.does().isEmpty()) {
            yaml.append("        does: [")
                    .append(String.join(
                            ", ", turn.does().stream().map(StoryWriter::scalar).toList()))
                    .append("]\n");
        }
        if (turn.bot().isEmpty()) {
            yaml.append("        bot: []\n");
        } else {
            yaml.append("        bot:\n");
            turn.bot()
                    .forEach(said -> yaml.append("          - ")
                            .append(said.contains("\n") ? block(said) : scalar(said))
                            .append('\n'));
        }
        return yaml.toString();
    }

    private static String inputLine(Story.Turn turn) {
        Duration after = turn.after();
        if (after != null) {
            return "after: " + (after.toMinutes() % 60 == 0 ? after.toHours() + "h" : after.toMinutes() + "m");
        }
        if (turn.picture()) {
            return "picture: true";
        }
        return turn.position() != null
                ? "position: " + scalar(turn.position())
                : "resident: " + scalar(turn.words() == null ? "" : turn.words());
    }

    private static String block(String text) {
        return "|-\n            " + text.replace("\n", "\n            ");
    }

    /** Quotes the text if YAML could misread it. */
    static String scalar(String text) {
        boolean plain = text.matches("[\\p{IsHan}a-zA-Z][^\\n:#\\[\\]{}&*!|>'\"%@`,?-]*")
                && !List.of("true", "false", "null", "yes", "no", "on", "off", "y", "n")
                        .contains(text.toLowerCase(Locale.ROOT))
                && text.equals(text.strip());
        return plain
                ? text
                : "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }
}
