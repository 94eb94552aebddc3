package org.bandeng.chinese;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression that is only run on texts with the characters that it needs. A message meets hundreds of expressions and
 * matches few, and Java would try each of their alternatives at every character. The results are those of {@link Pattern}.
 */
public record TextPattern(Pattern pattern, RequiredCharacters required) {

    private static final Pattern NOTHING = Pattern.compile("^(?!)");

    public static TextPattern compile(String regex) {
        return new TextPattern(Pattern.compile(regex), RequiredCharacters.of(regex));
    }

    public boolean occursIn(String text) {
        return required.areIn(text) && pattern.matcher(text).find();
    }

    public String replaceAll(String text, String replacement) {
        return required.areIn(text) ? pattern.matcher(text).replaceAll(replacement) : text;
    }

    /** Returns a matcher for this text only. It must not be reset to another. */
    public Matcher matcher(String text) {
        return (required.areIn(text) ? pattern : NOTHING).matcher(text);
    }
}
