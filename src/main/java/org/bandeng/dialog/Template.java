package org.bandeng.dialog;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import org.bandeng.chinese.TextPattern;

/**
 * A text with {@code {name}} placeholders.
 *
 * @param text the text as the author wrote it
 */
public record Template(String text) {

    private static final TextPattern NAME = TextPattern.compile("\\{([^{}\\s]+)}");

    /** Returns the placeholder names in order. */
    public Set<String> names() {
        Set<String> names = new LinkedHashSet<>();
        Matcher name = NAME.matcher(text);
        while (name.find()) {
            names.add(name.group(1));
        }
        return names;
    }

    /** Replaces the placeholders in one pass, so a resident's text is never read as a placeholder. */
    public String fill(Function<String, String> texts) {
        if (text.indexOf('{') < 0) {
            return text;
        }
        return NAME.matcher(text).replaceAll(name -> Matcher.quoteReplacement(texts.apply(name.group(1))));
    }
}
