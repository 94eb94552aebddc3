package org.bandeng.dialog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.chinese.WordList;
import org.jspecify.annotations.Nullable;

/** The templates of notifications to residents. */
public final class NotificationTexts {

    /** The placeholders that a notification may use. */
    public static final Set<String> PLACEHOLDERS = Set.of(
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
            "deadline",
            "next",
            "page",
            "title",
            "place",
            "options",
            "phone",
            "name",
            "number",
            "count",
            "amount",
            "list");

    /** The notice with the scripts' lines, each as CHINESE => ENGLISH. Any other notice has its translation in its twin. */
    public static final String ENGLISH_LINES = "english-lines";

    /** The value that chooses among the wordings {@code NAME:KIND}. */
    public static final String KIND = "kind";

    /** Matches the doubled punctuation that results when an inserted value already ends a sentence. */
    private static final TextPattern DOUBLED_PUNCTUATION = TextPattern.compile("([。！？!?])。");

    private static final String WORDS = "-words";

    /** The lists of words about outages have other names. */
    private static final Pattern LIST = Pattern.compile("outage-(?:.*-names|.*-things|fillers|buildings)");

    private final Map<String, Template> wording;

    // The notices that are lists of words, because every message is searched for them.
    private final Map<String, WordList> wordLists = new HashMap<>();
    private final Map<String, List<String>> normalizedLists = new HashMap<>();
    private final Map<String, List<String>> outageLists = new HashMap<>();

    public NotificationTexts(Map<String, Template> wording) {
        this.wording = Map.copyOf(wording);
        for (String name : wording.keySet()) {
            if (LIST.matcher(name).matches()) {
                outageLists.put(
                        name,
                        Stream.of(render(name, Map.of()).split("/", -1))
                                .map(String::strip)
                                .filter(word -> !word.isEmpty())
                                .toList());
            }
            if (name.endsWith(WORDS)) {
                String list = name.substring(0, name.length() - WORDS.length());
                String[] words = render(name, Map.of()).split("/");
                wordLists.put(
                        list, new WordList(Stream.of(words).map(String::strip).toList()));
                normalizedLists.put(
                        list,
                        Stream.concat(Stream.of(words), englishTwins(name))
                                .map(AnswerPatterns::normalize)
                                .toList());
            }
        }
    }

    /** An exact phrase counts in either language. */
    private Stream<String> englishTwins(String list) {
        return Stream.ofNullable(wording.get("english-exact-" + list))
                .flatMap(twin -> Stream.of(twin.text().split("/")));
    }

    /** Returns the templates by name. */
    public Map<String, Template> wording() {
        return wording;
    }

    /** Renders the named notification. */
    public String render(String name, Map<String, String> values) {
        Template template = find(name, values);
        if (template == null) {
            throw new IllegalArgumentException("There is no notice \"" + name + "\"");
        }
        return tidy(template.fill(key -> values.getOrDefault(key, "")));
    }

    /** A ticket without a place would read （楼道灯，）. */
    private static String tidy(String filled) {
        return DOUBLED_PUNCTUATION.replaceAll(filled, "$1").replace("，）", "）");
    }

    /** Returns the name of a notice's English twin, or else the other name. */
    public String inEnglish(String name, String otherwise) {
        return wording.containsKey("english-" + name) ? "english-" + name : otherwise;
    }

    /** Returns the lines of a notice that have two or more cells between slashes. */
    public List<List<String>> rows(String name) {
        return render(name, Map.of())
                .lines()
                .map(line -> Stream.of(line.split("/"))
                        .map(String::strip)
                        .filter(cell -> !cell.isEmpty())
                        .toList())
                .filter(cells -> cells.size() > 1)
                .toList();
    }

    /** Returns the named text as a part of a reply. */
    public ReplyPart part(ReplyPart.Kind kind, String name, Map<String, String> values) {
        Template template = Objects.requireNonNull(find(name, values), () -> "There is no notice \"" + name + "\"");
        Map<String, String> all = new HashMap<>(values);
        String text = template.text();
        for (String blank : template.names()) {
            String value = all.computeIfAbsent(blank, absent -> "");
            if (DOUBLED_PUNCTUATION.matcher(value + "。").find(Math.max(0, value.length() - 1))) {
                text = text.replace("{" + blank + "}。", "{" + blank + "}");
            }
        }
        return new ReplyPart(kind, new Template(text), all);
    }

    /** Renders like {@link #render}, but omits lines whose placeholders are all empty. */
    public String renderFilledLines(String name, Map<String, String> values) {
        String lines = Objects.requireNonNull(find(name, values), name)
                .text()
                .lines()
                .map(Template::new)
                .filter(line -> line.names().isEmpty()
                        || line.names().stream()
                                .anyMatch(
                                        blank -> !values.getOrDefault(blank, "").isEmpty()))
                .map(line -> line.fill(blank -> values.getOrDefault(blank, "")))
                .collect(Collectors.joining("\n"));
        return tidy(lines);
    }

    /** Returns whether the text is one of the phrases of the notice {@code LIST-words}, and no question. */
    public boolean isListed(String list, String text) {
        return !AnswerPatterns.hasQuestionMark(text) && normalized(list).contains(AnswerPatterns.normalize(text));
    }

    /** Returns the lists in which the text {@link #isListed}. */
    public List<String> listsOf(String text) {
        String plain = AnswerPatterns.normalize(text);
        return normalizedLists.entrySet().stream()
                .filter(list -> list.getValue().contains(plain) && !AnswerPatterns.hasQuestionMark(text))
                .map(Map.Entry::getKey)
                .toList();
    }

    public Stream<String> listed(String list) {
        return normalized(list).stream();
    }

    /** Returns the words of the notice {@code LIST-words}. */
    public WordList words(String list) {
        return required(wordLists.get(list), list);
    }

    /** Returns the words of one of the lists about outages. */
    public List<String> outageWords(String name) {
        return Objects.requireNonNull(outageLists.get(name), name);
    }

    private List<String> normalized(String list) {
        return required(normalizedLists.get(list), list);
    }

    private static <T> T required(@Nullable T words, String list) {
        if (words == null) {
            throw new IllegalArgumentException("There is no notice \"" + list + WORDS + "\"");
        }
        return words;
    }

    /** An office's wording from the first release may be meant for one kind of activity or poll. */
    private @Nullable Template find(String name, Map<String, String> values) {
        return wording.getOrDefault(name + ":" + values.get(KIND), wording.get(name));
    }
}
