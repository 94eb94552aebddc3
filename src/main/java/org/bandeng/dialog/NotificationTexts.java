package org.bandeng.dialog;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The wording of what is told to residents without their asking.
 *
 * @param wording by name
 */
public record NotificationTexts(Map<String, Template> wording) {

    /** What a notice may speak of. */
    public static final Set<String> GIVEN = Set.of(
            "ticket.number",
            "ticket.title",
            "ticket.place",
            "ticket.office",
            "ticket.status",
            "staff.name",
            "summary",
            "note",
            "text",
            "time",
            "due",
            "next",
            "page",
            "title",
            "place",
            "options",
            "phone",
            "name",
            "number",
            "count",
            "list");

    /** What somebody wrote often ends as the sentence around it does. */
    private static final Pattern DOUBLED = Pattern.compile("([。！？!?])。");

    public NotificationTexts {
        wording = Map.copyOf(wording);
    }

    /** The notice of that name, with its blanks filled. */
    public String say(String name, Map<String, String> values) {
        Template template = wording.get(name);
        if (template == null) {
            throw new IllegalArgumentException("There is no notice \"" + name + "\"");
        }
        return DOUBLED.matcher(template.fill(key -> values.getOrDefault(key, "")))
                .replaceAll("$1");
    }

    /** The same as {@link #say}, without the lines whose blanks are all empty. */
    public String sayFilledLines(String name, Map<String, String> values) {
        String lines = Objects.requireNonNull(wording.get(name), name)
                .text()
                .lines()
                .map(Template::new)
                .filter(line -> line.names().isEmpty()
                        || line.names().stream().anyMatch(blank -> !values.getOrDefault(blank, "")
                                .isEmpty()))
                .map(line -> line.fill(blank -> values.getOrDefault(blank, "")))
                .collect(Collectors.joining("\n"));
        return DOUBLED.matcher(lines).replaceAll("$1");
    }
}
