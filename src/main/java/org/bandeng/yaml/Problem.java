package org.bandeng.yaml;

import java.util.Locale;

/**
 * A mistake in a file, told to the author of its content.
 *
 * @param file the file's name
 * @param line from 1
 * @param column from 1
 * @param message what is wrong and what to do
 */
public record Problem(String file, int line, int column, String message) {
    @Override
    public String toString() {
        return "%s:%d:%d: %s".formatted(file, line, column, message);
    }

    /** A problem in the first line of a text that contains these words; in line 1 if none does. */
    public static Problem at(String file, String text, String words, String message) {
        return new Problem(
                file,
                1
                        + (int) text.chars()
                                .limit(Math.max(0, text.indexOf(words)))
                                .filter(sign -> sign == '\n')
                                .count(),
                1,
                message);
    }

    /** The same problem in Chinese, unless the language is English. */
    public Problem in(Locale language) {
        return new Problem(file, line, column, ProblemTranslator.translate(message, language));
    }
}
