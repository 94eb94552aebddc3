package org.bandeng.dialog;

import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * A text with {@code {name}} placeholders.
 *
 * @param text the text as the author wrote it
 */
public record Template(String text) {

    /** Returns the placeholder names in order. */
    public Set<String> names() {
        Set<String> names = new LinkedHashSet<>();
        for (int open = nextPlaceholder(0); open >= 0; open = nextPlaceholder(open + 1)) {
            names.add(text.substring(open + 1, text.indexOf('}', open)));
        }
        return names;
    }

    /** Replaces the placeholders in one pass, so a resident's text is never read as a placeholder. */
    public String fill(Function<String, String> texts) {
        StringJoiner filled = new StringJoiner("");
        int done = 0;
        for (int open = nextPlaceholder(0); open >= 0; open = nextPlaceholder(done)) {
            int close = text.indexOf('}', open);
            filled.add(text.substring(done, open))
                    .add(Objects.requireNonNull(texts.apply(text.substring(open + 1, close))));
            done = close + 1;
        }
        return done == 0 ? text : filled.add(text.substring(done)).toString();
    }

    /** Returns the index of its opening brace, or -1. A regular expression is too slow for the script checker's many turns. */
    private int nextPlaceholder(int from) {
        for (int open = text.indexOf('{', from); open >= 0; open = text.indexOf('{', open + 1)) {
            int end = open + 1;
            while (end < text.length() && isPartOfName(text.charAt(end))) {
                end++;
            }
            if (end > open + 1 && text.startsWith("}", end)) {
                return open;
            }
        }
        return -1;
    }

    private static boolean isPartOfName(char c) {
        boolean whiteSpace = c == ' ' || (c >= '\t' && c <= '\r');
        return c != '{' && c != '}' && !whiteSpace;
    }
}
