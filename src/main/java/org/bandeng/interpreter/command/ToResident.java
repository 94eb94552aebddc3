package org.bandeng.interpreter.command;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the plain 告诉住户…, by which a colleague says that words are for the resident. */
public final class ToResident {

    /** 告诉住户了 and 跟住户说过 only report a talk. */
    private static final Pattern OPENING = Pattern.compile(
            "(?:编号)?\\s?([0-9]{4,9})?[\\s,，]{0,3}(?:请|麻烦)?(?:帮我)?(?:(?:告诉|转告)(?:一?下)?(?:住户|居民|业主)|跟(?:住户|居民|业主)说(?=一[下声]|[\\s:：,，]))(?:一[下声])?+(?![了过的啦])[\\s:：,，]{0,3}+(.+)",
            Pattern.DOTALL);

    private ToResident() {}

    /** Returns the number that stands before that opening. */
    public static Optional<String> numberOf(String text) {
        return Optional.of(OPENING.matcher(text)).filter(Matcher::matches).map(found -> found.group(1));
    }

    /** Returns the words after that opening; empty if the text has none. */
    public static Optional<String> wordsOf(String text) {
        return Optional.of(OPENING.matcher(text)).filter(Matcher::matches).map(found -> found.group(2));
    }
}
