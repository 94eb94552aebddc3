package org.bandeng.chinese;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Words to look for in a text. They are indexed by their first character, so a long list costs no more than a short one. */
public final class WordList {

    private static final int MASK = 255;

    private final List<String> words;
    private final String[][] byStart = new String[MASK + 1][];

    /** Keeps the order of the words, and drops empty ones. */
    public WordList(List<String> all) {
        words = all.stream().filter(word -> !word.isEmpty()).toList();
        Arrays.fill(byStart, new String[0]);
        words.stream()
                .collect(Collectors.groupingBy(word -> word.charAt(0) & MASK))
                .forEach((start, alike) -> byStart[start] = alike.toArray(String[]::new));
    }

    public List<String> words() {
        return words;
    }

    public boolean occursIn(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (occursAt(text, at)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether one of the words begins at the index; false at the text's end. */
    public boolean occursAt(String text, int at) {
        if (at < text.length()) {
            for (String word : byStart[text.charAt(at) & MASK]) {
                if (text.startsWith(word, at)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Replaces the words in their order. */
    public String replaceIn(String text, String replacement) {
        return occursIn(text) ? words.stream().reduce(text, (rest, word) -> rest.replace(word, replacement)) : text;
    }
}
