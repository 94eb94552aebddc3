package org.bandeng.interpreter;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.StringTokenizer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.ResourceLines;
import org.bandeng.chinese.WordList;

/** Finds where one command of a message may end and the next begin. */
public final class Clauses {

    /** The number of parts grows with the square of this. */
    private static final int MAX_CUTS = 4;

    /** In a longer text, a comma is far more often a pause than a new subject. */
    private static final int LONGEST_CHAT = 100;

    private static final String PAUSES = "，,、 \u3000~～";
    private static final String STOPS = "。！!？?；;\n";

    /** The words that announce another subject. They only allow a cut; the model decides. */
    public static final WordList CONNECTIVES = new WordList(ResourceLines.of("/understanding/connectives.txt"));

    /** A question ends with its mark, and a list does not end it. */
    private static final Pattern QUESTION_END = Pattern.compile("[，,。！!；;：\\s]+|(?<=[?？吗])(?![?？])");

    private Clauses() {}

    /** Returns the offsets of the cuts in ascending order, with 0 and the text's length. */
    public static List<Integer> cuts(String text) {
        int least = text.length() > LONGEST_CHAT ? 2 : 0;
        Stream<Integer> inner = IntStream.range(1, text.length())
                .filter(at -> strength(text, at) > least)
                .boxed()
                .sorted(Comparator.comparingInt(at -> -strength(text, at)))
                .limit(MAX_CUTS);
        return Stream.concat(inner, Stream.of(0, text.length())).sorted().toList();
    }

    /** Returns all clauses of a text, without their punctuation; the text itself if it has none. */
    public static List<String> of(String text) {
        List<String> clauses = Collections.list(new StringTokenizer(text, PAUSES + STOPS + "：")).stream()
                .map(String::valueOf)
                .toList();
        return clauses.isEmpty() ? List.of(text) : clauses;
    }

    /** Returns the clauses that may be questions, each with its question mark. */
    public static Stream<String> withMarks(String text) {
        return QUESTION_END.splitAsStream(text).filter(clause -> !clause.isEmpty());
    }

    public static boolean beginsWithConnective(String text) {
        return CONNECTIVES.occursAt(text, 0);
    }

    private static int strength(String text, int at) {
        char before = text.charAt(at - 1);
        if (isPunctuation(text.charAt(at))) {
            return 0;
        }
        if (CONNECTIVES.occursAt(text, at)) {
            return 3;
        }
        return STOPS.indexOf(before) >= 0 ? 2 : PAUSES.indexOf(before) >= 0 ? 1 : 0;
    }

    /** Returns a part of a text without the pause at its end. */
    public static String part(String text, int from, int to) {
        int end = to;
        while (to < text.length()
                && end > from + 1
                && isPunctuation(text.charAt(end - 1))
                && "?？".indexOf(text.charAt(end - 1)) < 0) {
            end--;
        }
        return text.substring(from, end);
    }

    public static boolean isPunctuation(char sign) {
        return PAUSES.indexOf(sign) >= 0 || STOPS.indexOf(sign) >= 0;
    }
}
