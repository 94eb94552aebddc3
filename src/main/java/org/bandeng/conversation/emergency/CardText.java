package org.bandeng.conversation.emergency;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the cards' texts for one reply, so that no sentence and no number stands twice. A passage in 【】 says to call, and
 * {@code {phone}} is the helpline.
 */
final class CardText {

    private static final String HELPLINE = "{phone}";
    private static final Pattern CALL = Pattern.compile("【([^【】]*)】");
    private static final Pattern STRAY_MARK = Pattern.compile("[【】{}]");
    private static final Pattern NUMBER = Pattern.compile("(?<![0-9])(?:110|119|120)(?![0-9])");
    private static final Pattern TOURNIQUET = Pattern.compile("勒|止血带");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[。！])");
    private static final Pattern MARKED_SENTENCE_END = Pattern.compile("(?<=[。！]|[。！]】)(?![^【]*】)");

    private final StringBuilder said = new StringBuilder();
    private final String helpline;
    private final boolean called;

    CardText(String helpline, boolean called) {
        this.helpline = helpline;
        this.called = called;
    }

    /** Returns whether the marks are right, and something is left to say to somebody who has called. */
    static boolean isWellFormed(String text) {
        String plain = text.replace(HELPLINE, "");
        return !STRAY_MARK.matcher(CALL.matcher(plain).replaceAll("$1")).find()
                && !CALL.matcher(plain).replaceAll("").isBlank();
    }

    static Stream<String> sentences(String text) {
        return SENTENCE_END.splitAsStream(text);
    }

    /** Keeps the sentences that say to call, and this many of the others. */
    static String shortened(String text, int sentences) {
        StringBuilder kept = new StringBuilder();
        int others = 0;
        for (String sentence : MARKED_SENTENCE_END.splitAsStream(text).toList()) {
            if (CALL.matcher(sentence).matches() || others++ < sentences) {
                kept.append(sentence);
            }
        }
        return kept.toString();
    }

    /** Leaves out the passages that say to call this number and no other. */
    static String withoutCallTo(String number, String text) {
        return CALL.matcher(text)
                .replaceAll(call -> call.group().contains(number)
                                && !namesNumber(call.group().replace(number, ""))
                        ? ""
                        : "$0");
    }

    static String withoutTourniquet(String text) {
        return MARKED_SENTENCE_END
                .splitAsStream(text)
                .filter(TOURNIQUET.asPredicate().negate())
                .collect(Collectors.joining());
    }

    static boolean namesNumber(String text) {
        return NUMBER.matcher(text).find();
    }

    /** Returns what a text adds to the reply; empty if it adds nothing. */
    String add(String text) {
        String worded = CALL.matcher(text.replace(HELPLINE, helpline))
                .replaceAll(call -> called || repeatsNumber(call.group()) ? "" : "$1");
        String added =
                sentences(worded).distinct().filter(sentence -> !has(sentence)).collect(Collectors.joining());
        said.append(added);
        return added;
    }

    boolean has(String words) {
        return said.indexOf(words) >= 0;
    }

    private boolean repeatsNumber(String call) {
        return NUMBER.matcher(call).results().anyMatch(number -> has(number.group()));
    }
}
