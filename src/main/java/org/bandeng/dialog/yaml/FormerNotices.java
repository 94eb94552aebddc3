package org.bandeng.dialog.yaml;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.dialog.Template;
import org.bandeng.yaml.YamlFile;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.function.SingletonSupplier;

/** Translates the notices of earlier releases, which an office's {@code notices.yaml} and {@code templates.yaml} may still name. */
public final class FormerNotices {

    /** The families of notices that the first release had in {@code notices.yaml}. */
    private static final Pattern FAMILIES =
            Pattern.compile("(?:line|topic|ballot|occasion|agreement|duty|talent|works|canvass|care)-.+");

    private static final String NO_WORDING = "-";
    private static final Map<String, List<String>> SUCCESSORS = readSuccessors();

    /** The placeholders were named after their feature, as in {@code topic.title}. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?:topic|ballot|occasion|agreement|works|canvass)\\.([a-z]+)");

    private static final Map<String, String> PLACEHOLDERS = Map.of(
            "forum", "name",
            "when", "time",
            "schedule", "time",
            "where", "place",
            "until", "due",
            "terms", "summary",
            "question", "title");

    /** Every notice about a topic or an activity has these, even if our text does not use them. */
    private static final Set<String> COMMON = Set.of("number", "title", "time", "place");

    private static final SingletonSupplier<Set<Shipped>> SHIPPED = SingletonSupplier.of(FormerNotices::readShipped);

    /** A notice as an earlier release shipped it. */
    private record Shipped(String file, String name, String text) {}

    private FormerNotices() {}

    /** Whether an earlier release had this notice. */
    public static boolean contains(String name) {
        return FAMILIES.matcher(name).matches()
                || SHIPPED.obtain().stream().anyMatch(notice -> notice.name.equals(name));
    }

    static boolean wasShipped(String file, String name) {
        return (file.equals("notices.yaml") && FAMILIES.matcher(name).matches())
                || SHIPPED.obtain().stream().anyMatch(notice -> notice.file.equals(file) && notice.name.equals(name));
    }

    /** Returns the notices that are sent in place of a former one; none if nothing is. */
    public static List<String> successorsOf(String name) {
        return SUCCESSORS.getOrDefault(name, List.of()).stream()
                .filter(each -> !each.equals(NO_WORDING))
                .toList();
    }

    /** Returns the text with today's placeholders. */
    public static Template withCurrentPlaceholders(String text) {
        return new Template(new Template(text).fill(name -> "{" + placeholder(name) + "}"));
    }

    private static String placeholder(String name) {
        if (name.equals("slot")) {
            return "text";
        }
        String plain = PLACEHOLDER.matcher(name).replaceFirst("$1");
        return plain.equals(name) ? name : PLACEHOLDERS.getOrDefault(plain, plain);
    }

    /**
     * Returns the office's wording of a former notice under its present name. It is empty if the text is our own, or if it needs a
     * value that the present notice lacks.
     */
    static Optional<Map.Entry<String, Template>> wording(String name, String text, Map<String, Template> shipped) {
        String successor = SUCCESSORS.getOrDefault(name, List.of(NO_WORDING)).get(0);
        Template present = shipped.get(successor);
        if (present == null || SHIPPED.obtain().stream().anyMatch(notice -> notice.text.equals(text))) {
            return Optional.empty();
        }
        Template own = withCurrentPlaceholders(text);
        boolean common = present.names().contains("title");
        return own.names().stream()
                        .allMatch(each -> present.names().contains(each) || (common && COMMON.contains(each)))
                ? Optional.of(Map.entry(successor, own))
                : Optional.empty();
    }

    private static Set<Shipped> readShipped() {
        return ReleaseArchive.read().stream()
                .flatMap(release -> release.entrySet().stream())
                .filter(file -> file.getKey().startsWith("notices"))
                .flatMap(file -> new YamlFile(file.getKey())
                        .read(file.getValue()).stream().flatMap(top -> top.names().stream()
                                .map(name -> new Shipped(file.getKey(), name, top.text(name)))))
                .collect(Collectors.toSet());
    }

    private static Map<String, List<String>> readSuccessors() {
        try {
            return new ClassPathResource("releases/notices.tsv")
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split("\\s", -1)))
                    .collect(Collectors.toMap(names -> names.get(0), names -> names.subList(1, names.size())));
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged list of former notices cannot be read", e);
        }
    }
}
