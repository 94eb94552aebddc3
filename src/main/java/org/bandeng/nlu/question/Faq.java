package org.bandeng.nlu.question;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.With;
import org.bandeng.yaml.ClosestName;
import org.bandeng.yaml.Problem;
import org.bandeng.yaml.YamlFile;
import org.bandeng.yaml.YamlMap;
import org.jspecify.annotations.Nullable;

/**
 * The FAQ from {@code faq.yaml}.
 *
 * @param entries in file order
 * @param unanswered similar questions that have no answer; without them, 驾照怎么换 would get the answer about 身份证
 */
public record Faq(List<Entry> entries, List<String> unanswered) {

    /** No questions. */
    public static final Faq NONE = new Faq(List.of(), List.of());

    private static final int LONGEST_ANSWER = 370;

    /** More wordings of one entry help to find it, but make the category model take reports for questions. */
    private static final int TRAINING_WORDINGS = 8;

    /** The placeholders that an answer may use. */
    private static final Set<String> PLACEHOLDERS =
            Set.of("office.hours", "office.next", "office.phone", "community.name");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}]*)}");

    public Faq {
        entries = List.copyOf(entries);
        unanswered = List.copyOf(unanswered);
    }

    /**
     * One FAQ entry.
     *
     * @param questions the wordings of the question
     * @param source the source of the answer, shown to residents
     * @param until the last day on which the answer is valid, or null if it does not expire
     * @param own whether the office wrote the entry; such entries take precedence over packaged ones
     * @param owner the name of the estate or organisation that it is for; empty if the file names none
     */
    public record Entry(
            List<String> questions,
            @With String answer,
            String source,
            @Nullable LocalDate until,
            boolean own,
            String owner) {
        public Entry {
            questions = List.copyOf(questions);
        }

        /** Creates a packaged entry that does not expire. */
        public Entry(List<String> questions, String answer, String source) {
            this(questions, answer, source, null, false, "");
        }

        public boolean isValidOn(LocalDate day) {
            return until == null || !day.isAfter(until);
        }

        /** Returns a copy with the answer's placeholders filled. A line is left out if one of its values is unknown. */
        public Entry filled(UnaryOperator<String> values) {
            String known = Stream.of(answer.split("\n", -1))
                    .filter(line -> PLACEHOLDER
                            .matcher(line)
                            .results()
                            .noneMatch(blank -> values.apply(blank.group(1)).isEmpty()))
                    .collect(Collectors.joining("\n"));
            String whole = PLACEHOLDER
                    .matcher(known)
                    .replaceAll(blank -> Matcher.quoteReplacement(values.apply(blank.group(1))));
            return new Entry(questions, whole, source, until, own, owner);
        }
    }

    /** Returns a copy with the office's entries added. */
    public Faq withOfficeEntries(Faq office) {
        Stream<Entry> written = office.entries.stream()
                .map(each -> new Entry(each.questions, each.answer, each.source, each.until, true, each.owner));
        return new Faq(Stream.concat(entries.stream(), written).toList(), unanswered);
    }

    /** Returns packaged questions, answered or not, as training examples. */
    public List<String> all() {
        return Stream.concat(
                        entries.stream()
                                .filter(entry -> !entry.own())
                                .flatMap(entry -> entry.questions().stream().limit(TRAINING_WORDINGS)),
                        unanswered.stream())
                .toList();
    }

    /**
     * Reads {@code faq.yaml}.
     *
     * @param problems receives the file's problems
     */
    public static Faq read(String name, String text, List<Problem> problems) {
        YamlFile file = new YamlFile(name);
        List<Entry> entries = new ArrayList<>();
        List<String> unanswered = new ArrayList<>();
        file.read(text).ifPresent(top -> {
            top.allowOnly(List.of("faq", "unanswered"));
            top.maps("faq").forEach(each -> entries.add(entry(each)));
            unanswered.addAll(top.texts("unanswered"));
        });
        problems.addAll(file.problems());
        return new Faq(entries, unanswered);
    }

    private static Entry entry(YamlMap map) {
        map.allowOnly(List.of("questions", "answer", "source", "until", "for"));
        List<String> questions = map.texts("questions");
        if (questions.isEmpty()) {
            map.problem("an entry needs \"questions\": how residents ask it");
        }
        String answer = map.text("answer");
        if (answer.length() > LONGEST_ANSWER) {
            map.problemAt(
                    "answer",
                    "an answer has at most %d characters; this one has %d".formatted(LONGEST_ANSWER, answer.length()));
        }
        PLACEHOLDER
                .matcher(answer)
                .results()
                .map(blank -> blank.group(1))
                .filter(name -> !PLACEHOLDERS.contains(name))
                .forEach(name -> map.problemAt(
                        "answer",
                        "an answer cannot speak of \"%s\"; did you mean \"%s\"?"
                                .formatted(name, ClosestName.to(name, PLACEHOLDERS))));
        return new Entry(
                questions,
                answer,
                map.text("source"),
                until(map),
                false,
                map.optionalText("for").orElse(""));
    }

    private static @Nullable LocalDate until(YamlMap map) {
        String until = map.optionalText("until").orElse("");
        try {
            return until.isEmpty() ? null : LocalDate.parse(until);
        } catch (DateTimeParseException notADay) {
            map.problemAt("until", "\"%s\" is no day; write it like 2026-12-20".formatted(until));
            return null;
        }
    }
}
