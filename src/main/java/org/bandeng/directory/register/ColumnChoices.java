package org.bandeng.directory.register;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.directory.register.RegisterColumns.Meaning;
import org.bandeng.spreadsheet.Table;

/** Collects the columns of a file whose headers are unknown, with what the user has said that they hold. */
public final class ColumnChoices {

    /** Each is a field of the form, which may have 40 parts. */
    private static final int MAX_QUESTIONS = 35;

    private static final Set<Meaning> OFFERED = EnumSet.range(Meaning.COMPOUND, Meaning.TYPE);

    private final List<String> answers;
    private final Map<String, Question> questions = new LinkedHashMap<>();

    /** Takes the values of the options that were chosen in an earlier preview. */
    public ColumnChoices(List<String> answers) {
        this.answers = List.copyOf(answers);
    }

    /** An unknown or unclear header. Its answer holds for all sheets. */
    public record Question(String header, List<Option> options) {}

    /** One thing that a column may hold. */
    public record Option(String meaning, String value, boolean chosen) {}

    /** In a file without headers, an ID number may stand in their place. So the form gets only a masked one. */
    Optional<Meaning> ask(Table.Column column) {
        String header = Findings.quote(column.group() + column.name());
        List<Option> options =
                OFFERED.stream().map(each -> option(each, header)).toList();
        if (questions.size() < MAX_QUESTIONS) {
            questions.putIfAbsent(header, new Question(header, options));
        }
        return options.stream().filter(Option::chosen).findFirst().map(option -> Meaning.valueOf(option.meaning));
    }

    /** Asks whether a column says that the row's own person is gone. The column may already have a question, or another meaning. */
    boolean askWhetherGone(Table.Column column) {
        String header = Findings.quote(column.group() + column.name());
        Option gone = option(Meaning.GONE, header);
        if (questions.size() < MAX_QUESTIONS || questions.containsKey(header)) {
            List<Option> others = questions.getOrDefault(header, new Question(header, List.of())).options;
            questions.put(
                    header,
                    new Question(
                            header,
                            Stream.concat(Stream.of(gone), others.stream())
                                    .distinct()
                                    .toList()));
        }
        return gone.chosen;
    }

    private Option option(Meaning meaning, String header) {
        String value = meaning + ":" + header;
        return new Option(meaning.name(), value, answers.contains(value));
    }

    public List<Question> questions() {
        return List.copyOf(questions.values());
    }
}
