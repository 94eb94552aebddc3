package org.bandeng.interpreter;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.TextPattern;
import org.springframework.core.io.ClassPathResource;
import org.yaml.snakeyaml.Yaml;

/** The lists of {@code understanding/question-forms.yaml}, which explains each. */
public enum QuestionForms {
    SUM,
    MARKS,
    NOT_MARKS,
    RHETORICAL,
    THREAT,
    ANSWERED_ANYWAY,
    ABOUT_THE_BOTS_QUESTION,
    PLEA,
    TIME,
    PRICE,
    PRICE_OF_JOB,
    RUMOUR,
    NEWS,
    ONLY_ASKED,
    PRESENCE,
    BOT,
    WHO_MAY_REPORT,
    ERASURE,
    NOT_ERASURE;

    private static final Map<String, List<TextPattern>> LISTS = read();

    private final String key = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Returns whether a clause of the text has the form of a question. */
    public static boolean isQuestion(String text) {
        return Clauses.of(text).stream().anyMatch(QuestionForms::isMarked);
    }

    /** Returns whether a text threatens or reproaches, and asks nothing besides. */
    public static boolean isProtest(String text) {
        return (THREAT.occurIn(text) || RHETORICAL.occurIn(text))
                && Clauses.of(text).stream().noneMatch(clause -> isMarked(clause) && !RHETORICAL.occurIn(clause))
                && !text.contains("问");
    }

    private static boolean isMarked(String clause) {
        return MARKS.occurIn(clause) && MARKS.occurIn(NOT_MARKS.removeFrom(clause));
    }

    public boolean occurIn(String text) {
        if ((this == MARKS || this == PRICE) && SUM.occurIn(text)) {
            return true;
        }
        for (TextPattern pattern : patterns()) {
            if (pattern.occursIn(text)) {
                return true;
            }
        }
        return false;
    }

    public String removeFrom(String text) {
        String rest = text;
        for (TextPattern pattern : patterns()) {
            rest = pattern.replaceAll(rest, "_");
        }
        return rest;
    }

    private List<TextPattern> patterns() {
        return Objects.requireNonNull(LISTS.get(key), key);
    }

    private static Map<String, List<TextPattern>> read() {
        try (InputStream file = new ClassPathResource("understanding/question-forms.yaml").getInputStream()) {
            Map<String, List<String>> lists = new Yaml().load(file);
            return lists.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            Map.Entry::getKey,
                            list -> list.getValue().stream()
                                    .map(TextPattern::compile)
                                    .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
