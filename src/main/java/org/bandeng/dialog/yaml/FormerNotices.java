package org.bandeng.dialog.yaml;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final Map<String, Succession> SUCCESSORS = readSuccessors();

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

    private static final SingletonSupplier<Set<Shipped>> SHIPPED = SingletonSupplier.of(FormerNotices::readShipped);

    /** A notice as an earlier release shipped it. */
    private record Shipped(String file, String name, String text) {}

    /** A line of {@code notices.tsv}. */
    private record Succession(List<String> notices, FormerWording wording) {}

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
        return Stream.ofNullable(SUCCESSORS.get(name))
                .flatMap(succession -> succession.notices.stream())
                .filter(each -> !each.equals(NO_WORDING))
                .map(FormerNotices::withoutKind)
                .distinct()
                .toList();
    }

    static String withoutKind(String notice) {
        return notice.replaceFirst(":.*", "");
    }

    /** Returns the text with today's placeholders. */
    public static Template withCurrentPlaceholders(String text) {
        return new Template(new Template(text).fill(name -> "{" + placeholder(name) + "}"));
    }

    static String placeholder(String name) {
        if (name.equals("slot")) {
            return "text";
        }
        String plain = PLACEHOLDER.matcher(name).replaceFirst("$1");
        return plain.equals(name) ? name : PLACEHOLDERS.getOrDefault(plain, plain);
    }

    /**
     * Returns the office's wordings of former notices under their present names. Our own former texts are left out.
     *
     * @param texts the office's texts by their former names
     */
    static Map<String, Template> wordings(Map<String, String> texts, Map<String, Template> shipped) {
        Map<String, Template> wordings = new HashMap<>();
        SUCCESSORS.forEach((name, succession) -> {
            String text = texts.get(name);
            if (text != null && SHIPPED.obtain().stream().noneMatch(notice -> notice.text.equals(text))) {
                succession.notices.stream()
                        .takeWhile(each -> !each.equals(NO_WORDING))
                        .forEach(each -> Optional.ofNullable(shipped.get(withoutKind(each)))
                                .flatMap(present -> succession.wording.fit(text, present))
                                .ifPresent(own -> wordings.putIfAbsent(each, own)));
            }
        });
        return wordings;
    }

    private static Set<Shipped> readShipped() {
        return ReleaseArchive.read().stream()
                .flatMap(release -> release.entrySet().stream())
                .filter(file -> file.getKey().startsWith("notices"))
                .flatMap(file -> new YamlFile(file.getKey())
                        .read(file.getValue()).stream()
                                .flatMap(top -> top.names().stream()
                                        .map(name -> new Shipped(file.getKey(), name, top.text(name)))))
                .collect(Collectors.toSet());
    }

    private static Map<String, Succession> readSuccessors() {
        try {
            return new ClassPathResource("releases/notices.tsv")
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> (line + "\t").split("\t", -1))
                    .collect(Collectors.toMap(
                            columns -> columns[0],
                            columns -> new Succession(
                                    List.of(columns[1].split(" ")), FormerWording.of(List.of(columns[2].split(" ")))),
                            (first, second) -> first,
                            LinkedHashMap::new));
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged list of former notices cannot be read", e);
        }
    }
}
