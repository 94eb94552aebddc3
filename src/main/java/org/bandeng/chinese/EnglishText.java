package org.bandeng.chinese;

import java.text.Normalizer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The Latin words and the numbers of a message.
 *
 * @param words in lower case and without apostrophes, because people leave those out
 */
public record EnglishText(List<String> words) {

    private static final Pattern WORD = Pattern.compile("[a-z]+|[0-9]+");
    private static final Pattern APOSTROPHE = Pattern.compile("['’‘`]");

    public static EnglishText of(String text) {
        return new EnglishText(
                WORD.matcher(normalize(text)).results().map(MatchResult::group).toList());
    }

    /** Returns the text in half-width lower case and without apostrophes. Other punctuation stays. */
    public static String normalize(String text) {
        String narrow = Normalizer.normalize(text, Normalizer.Form.NFKC);
        return APOSTROPHE.matcher(narrow).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Returns whether one of the phrases occurs as whole words. */
    public boolean hasAny(Collection<String> phrases) {
        String text = padded();
        return phrases.stream()
                .map(EnglishText::of)
                .anyMatch(phrase -> !phrase.isEmpty() && text.contains(phrase.padded()));
    }

    /** Removes the phrases in their order. */
    public EnglishText without(Collection<String> phrases) {
        return of(phrases.stream()
                .reduce(padded(), (rest, phrase) -> rest.replace(of(phrase).padded(), " | ")));
    }

    public boolean isEmpty() {
        return words.isEmpty();
    }

    /** Each word has a space of its own on both sides, so that neighbouring matches do not overlap. */
    private String padded() {
        return " " + String.join("  ", words) + " ";
    }
}
