package org.bandeng.conversation.confirmation;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.NotificationTexts;

/** How a text answers a {@link Confirmation}. */
public enum ConfirmationAnswer {
    YES,
    NO,
    /** It may be a yes, or only mean "I have read it": 好的, 嗯. */
    UNCLEAR,
    /** It is about something else. */
    OTHER;

    private static final Pattern CLAUSE_END = Pattern.compile("[，,。.！!；;、\\s]+");

    /** Reads an answer with the exact words that the notices list. */
    public static ConfirmationAnswer of(String text, Confirmation.Kind kind, NotificationTexts texts) {
        List<String> clauses = CLAUSE_END.splitAsStream(text.strip()).toList();
        if (clauses.isEmpty() || text.contains("?") || text.contains("？")) {
            return OTHER;
        }
        Predicate<String> exact = clause -> isExactly("yes", clause, texts) || isExactly(kind.code(), clause, texts);
        // Help must not wait for a tidy answer: 是 快来.
        if (kind == Confirmation.Kind.DANGER
                ? exact.test(clauses.get(0))
                : clauses.stream().allMatch(exact)) {
            return YES;
        }
        if (clauses.stream().allMatch(AnswerPatterns::isNo)) {
            return NO;
        }
        return clauses.stream().allMatch(exact.or(AnswerPatterns::isYes)) ? UNCLEAR : OTHER;
    }

    /** Returns whether the text is one of the words of the notice {@code LIST-words}. */
    public static boolean isExactly(String list, String text, NotificationTexts texts) {
        return Stream.of(texts.render(list + "-words", Map.of()).split("/"))
                .map(AnswerPatterns::normalize)
                .anyMatch(AnswerPatterns.normalize(text)::equals);
    }
}
