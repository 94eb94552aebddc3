package org.bandeng.directory.importer;

import java.util.List;
import java.util.stream.Stream;

/**
 * How files were understood, and what of them was not.
 *
 * @param mistakes the errors
 * @param unanswered the questions without an answer, for callers that cannot ask
 * @param notices what was left out or interpreted
 */
public record DirectoryReading(
        List<DirectoryMistake> mistakes,
        List<DirectoryMistake> unanswered,
        List<DirectoryQuestion> questions,
        List<DirectoryMessage> notices,
        List<Layout> layouts) {

    /**
     * The columns of one table.
     *
     * @param content places, people or nothing
     */
    public record Layout(String file, String content, int rows, List<ColumnChoice> columns) {}

    /**
     * What a column is read as.
     *
     * @param id the name of the form field that changes it
     * @param example its first value, if it is read
     * @param field one of {@link #fields()}
     */
    public record ColumnChoice(String id, String header, String example, String field) {}

    /** Returns what a column can be read as. Each has a message {@code directory.field.FIELD}. */
    public List<String> fields() {
        return Stream.concat(
                        Stream.of(DirectoryQuestion.LEAVE_OUT),
                        Stream.of(Field.values()).filter(Field::isImported).map(Field::code))
                .toList();
    }

    /** Whether the files can be imported. */
    public boolean isComplete() {
        return mistakes.isEmpty() && unanswered.isEmpty();
    }

    List<DirectoryMessage> noticesOf(Notice notice) {
        return notices.stream().filter(each -> each.key().equals(notice.key())).toList();
    }

    /** Returns the notices and the assumed answers in English. */
    List<String> warnings() {
        return Stream.concat(
                        notices.stream(),
                        questions.stream().filter(each -> !each.answer().isEmpty()))
                .map(Object::toString)
                .toList();
    }

    /** Throws a {@link DirectoryMistakesException} unless the files can be imported. */
    void requireComplete() {
        if (!isComplete()) {
            throw new DirectoryMistakesException(
                    Stream.concat(unanswered.stream(), mistakes.stream()).toList());
        }
    }
}
