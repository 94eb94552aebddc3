package org.bandeng.yaml;

import java.util.Locale;

/**
 * An error in a file, reported to its author.
 *
 * @param file the file name
 * @param line from 1
 * @param column from 1
 * @param message what is wrong and how to fix it
 */
public record Problem(String file, int line, int column, String message) {
    @Override
    public String toString() {
        return "%s:%d:%d: %s".formatted(file, line, column, message);
    }

    /** Creates a problem at the first line that contains the words, or at line 1 if none does. */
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

    /** Translates the problem into Chinese, unless the language is English. */
    public Problem translated(Locale language) {
        return new Problem(file, line, column, ProblemTranslator.translate(message, language));
    }
}
