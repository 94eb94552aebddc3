package org.bandeng.directory.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bandeng.spreadsheet.MemoryBudget;
import org.springframework.util.DigestUtils;

/** Collects the errors, notices and questions about files. What concerns many rows is said once, with their numbers. */
final class Findings {

    private static final int MAX_EXAMPLES = 8;
    private static final int MAX_ANSWER_LENGTH = 50;

    /** What each takes, with its part of the preview's page. */
    private static final int MISTAKE_BYTES = 300;

    private static final int NOTICE_BYTES = 2_000;
    private static final int COLUMN_BYTES = 4_000;
    private static final int QUESTION_BYTES = 4_000;
    private static final int OPTION_BYTES = 400;

    private final Map<String, String> answers;
    private final MemoryBudget budget;
    private final Set<DirectoryMistake> mistakes = new LinkedHashSet<>();
    private final Map<Topic, Occurrences> notices = new LinkedHashMap<>();
    private final Map<DirectoryMistake, Asked> questions = new LinkedHashMap<>();
    private final List<DirectoryReading.Layout> layouts = new ArrayList<>();

    private record Topic(String file, String column, Notice notice) {}

    private record Occurrences(SortedSet<Long> rows, Set<String> examples) {}

    private record Asked(String id, Options options, String answer, SortedSet<Long> rows) {}

    /**
     * The possible answers to a question.
     *
     * @param likely the answer that counts unless the user gives another; empty if the user must choose
     * @param typed whether the user may type another answer
     */
    record Options(List<String> all, String likely, boolean typed) {

        static Options of(String likely, String... all) {
            return new Options(List.of(all), likely, false);
        }
    }

    /** @param answers the user's answers by the id of their question or column */
    Findings(Map<String, String> answers, MemoryBudget budget) {
        this.budget = budget;
        this.answers = answers;
    }

    /** Returns a short name for a form field. It stays the same when the files are read again. */
    static String idOf(Object subject) {
        return "answer-"
                + DigestUtils.md5DigestAsHex(subject.toString().getBytes(UTF_8)).substring(0, 12);
    }

    void add(DirectoryMistake mistake) {
        budget.take(mistakes.add(mistake) ? MISTAKE_BYTES : 0);
    }

    void add(DirectoryReading.Layout layout) {
        budget.take((long) COLUMN_BYTES * layout.columns().size());
        layouts.add(layout);
    }

    /** Adds a notice. The message gets the first few examples as its argument. */
    void notice(String file, long row, String column, Notice notice, String example) {
        Occurrences seen = notices.computeIfAbsent(new Topic(file, column, notice), topic -> {
            budget.take(NOTICE_BYTES);
            return new Occurrences(new TreeSet<>(), new LinkedHashSet<>());
        });
        seen.rows.add(row);
        if (seen.examples.size() <= MAX_EXAMPLES) {
            seen.examples.add(example);
        }
    }

    Optional<String> answerTo(String id) {
        return Optional.ofNullable(answers.get(id)).map(String::strip).filter(answer -> !answer.isEmpty());
    }

    /** Asks once for all rows that have the same doubt. Returns an empty string while there is no answer. */
    String ask(DirectoryMistake doubt, Options options) {
        DirectoryMistake general = new DirectoryMistake(doubt.file(), 0, doubt.column(), doubt.kind(), doubt.found());
        Asked asked = questions.computeIfAbsent(general, key -> {
            budget.take(QUESTION_BYTES + (long) OPTION_BYTES * options.all.size());
            String id = idOf(List.of(key.file(), key.column(), key.kind(), key.found()));
            String answer = answerTo(id)
                    .filter(given -> options.all.contains(given) || (options.typed && isName(given)))
                    .orElse(options.likely);
            return new Asked(id, options, answer, new TreeSet<>());
        });
        asked.rows.add(doubt.row());
        return asked.answer;
    }

    private static boolean isName(String text) {
        return text.length() <= MAX_ANSWER_LENGTH && text.chars().noneMatch(Character::isISOControl);
    }

    DirectoryReading toReading() {
        List<DirectoryMistake> unanswered = new ArrayList<>();
        List<DirectoryQuestion> all = new ArrayList<>();
        questions.forEach((doubt, asked) -> {
            DirectoryMessage message = new DirectoryMessage(
                    doubt.file(),
                    ranges(asked.rows),
                    doubt.column(),
                    doubt.message().key(),
                    doubt.found());
            all.add(new DirectoryQuestion(asked.id, message, asked.options.all, asked.answer, asked.options.typed));
            if (asked.answer.isEmpty()) {
                unanswered.add(new DirectoryMistake(
                        doubt.file(), asked.rows.first(), doubt.column(), doubt.kind(), doubt.found()));
            }
        });
        List<DirectoryMessage> told = new ArrayList<>();
        notices.forEach((topic, seen) -> told.add(new DirectoryMessage(
                topic.file, ranges(seen.rows), topic.column, topic.notice.key(), List.of(examples(seen.examples)))));
        List<DirectoryMistake> ordered = mistakes.stream()
                .sorted(Comparator.comparing(DirectoryMistake::file).thenComparingLong(DirectoryMistake::row))
                .toList();
        return new DirectoryReading(ordered, unanswered, all, told, List.copyOf(layouts));
    }

    private static String examples(Set<String> examples) {
        return examples.stream().limit(MAX_EXAMPLES).collect(Collectors.joining("; "))
                + (examples.size() > MAX_EXAMPLES ? " …" : "");
    }

    /** Writes 3, 5-9. Row 0 stands for the whole file. */
    private static String ranges(SortedSet<Long> rows) {
        List<String> ranges = new ArrayList<>();
        long first = 0;
        for (long row : rows.tailSet(1L)) {
            first = row > 1 && rows.contains(row - 1) ? first : row;
            if (!rows.contains(row + 1)) {
                ranges.add(first == row ? String.valueOf(row) : first + "-" + row);
            }
        }
        return String.join(", ", ranges);
    }
}
