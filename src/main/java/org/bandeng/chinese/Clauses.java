package org.bandeng.chinese;

import java.util.Comparator;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Cuts a message into clauses, and finds where one of its commands may end and the next begin. */
public final class Clauses {

    /** The number of parts grows with the square of this. */
    private static final int MAX_CUTS = 4;

    /** In a longer text, a comma is far more often a pause than a new subject. */
    private static final int LONGEST_CHAT = 100;

    /** An English text needs about this many letters for a Chinese character. */
    private static final int LETTERS_PER_CHARACTER = 3;

    private static final String PAUSES = "，,、 \u3000~～";
    private static final String STOPS = "。！!？?；;\n";

    /** The words that announce another subject. They only allow a cut; the model decides. */
    public static final WordList CONNECTIVES = new WordList(ResourceLines.of("/understanding/connectives.txt"));

    /** A list, a range and a number end no clause, nor does a colon inside a phrase: 东门、南门, 2~3点, 8:30, 不是：3号楼. */
    private static final String MARK = "[，,。！!；;\\n]|(?<=[了啊吧呀哈哦])、|(?<!\\w)\\.|\\.(?!\\w)"
            + "|(?<![是住在到成为\\w])[:：]|(?<=[0-9])[:：](?![0-9])"
            + "|(?<!%1$s|[点半午日号楼层天])[~～]|[~～](?!%1$s|[两周星礼上中下晚明后])".formatted(ChineseNumerals.NUMBER);

    /** Many people type a blank for a comma, but also between the parts of an address. */
    private static final String BLANK =
            "[\\t\\r\u3000]| (?!(?<=(?:号楼|[栋幢座]) )%1$s{1,2}单元|(?<=单元 )(?:[0-9]{3}|%1$s{1,2}[楼层]))"
                    .formatted(ChineseNumerals.NUMBER);

    private static final String AFTER_QUESTION = "(?<=[?？吗])(?![?？吗])";
    private static final Pattern GAP = Pattern.compile("(?![一-龥])(?:" + MARK + "|" + BLANK + ")++|" + AFTER_QUESTION);
    private static final Pattern WRITTEN_GAP = Pattern.compile("(?:" + MARK + ")++|" + AFTER_QUESTION);

    private static final TextPattern SENTENCE_END = TextPattern.compile("(?<=[。！!？?；;\\n])(?![。！!？?；;\\n])");

    private Clauses() {}

    /** Returns the sentences with their punctuation; the text itself if it has only one. */
    public static List<String> sentences(String text) {
        if (EnglishText.isIn(text)) {
            return split(text, EnglishClauses.SENTENCE_END);
        }
        return SENTENCE_END.occursIn(text) ? split(text, SENTENCE_END.pattern()) : List.of(text);
    }

    /** Returns the offsets of the cuts in ascending order, with 0 and the text's length. */
    public static List<Integer> cuts(String text) {
        boolean english = EnglishText.isIn(text);
        IntUnaryOperator strength = english ? at -> EnglishClauses.strength(text, at) : at -> strength(text, at);
        int least = text.length() > (english ? LETTERS_PER_CHARACTER : 1) * LONGEST_CHAT ? 2 : 0;
        Stream<Integer> inner = IntStream.range(1, text.length())
                .filter(at -> strength.applyAsInt(at) > least)
                .boxed()
                .sorted(Comparator.comparingInt(at -> -strength.applyAsInt(at)))
                .limit(MAX_CUTS);
        return Stream.concat(inner, Stream.of(0, text.length())).sorted().toList();
    }

    /** Returns the clauses without their punctuation, but with a question's mark; the text itself if it has none. */
    public static List<String> of(String text) {
        return split(text, EnglishText.isIn(text) ? EnglishClauses.GAP : GAP);
    }

    /** Also cuts a list into its items, for an answer or several problems: 有、快来; 电梯异响、路灯不亮. */
    public static List<String> itemized(String text) {
        return of(text.replace('、', '，'));
    }

    /** Cuts only at punctuation, for a description whose blanks may stand between single words: 活动中心 旁边. */
    public static List<String> punctuated(String text) {
        return split(text, WRITTEN_GAP);
    }

    private static List<String> split(String text, Pattern gap) {
        List<String> clauses =
                gap.splitAsStream(text).filter(clause -> !clause.isBlank()).toList();
        return clauses.isEmpty() ? List.of(text) : clauses;
    }

    /** Returns what stands between the clauses. */
    public static Stream<MatchResult> gaps(String text) {
        return GAP.matcher(text).results();
    }

    public static boolean beginsWithConnective(String text) {
        return CONNECTIVES.occursAt(text, 0) || (EnglishText.isIn(text) && EnglishClauses.hasConnectiveAt(text, 0));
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
