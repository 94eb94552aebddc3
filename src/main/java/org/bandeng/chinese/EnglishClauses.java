package org.bandeng.chinese;

import java.util.regex.Pattern;

/** Cuts English text into clauses, as {@link Clauses} does with Chinese. */
final class EnglishClauses {

    static final Pattern GAP = Pattern.compile("(?:[,!;\\n，。！；]|\\.(?!\\w))++\\s*+|(?<=[?？])(?![?？])\\s*+"
            + "|(?i)(?<=^no) (?=it'?s|it (?:is|was)|just|only|nobody|no one|everyone|all )");
    static final Pattern SENTENCE_END = Pattern.compile("(?<=[.!?;]\\s|\\n)(?![.!?;\\s])");

    private static final Pattern CONNECTIVE = Pattern.compile(
            "(?i)(?:oh,? )?(?:and )?(?:also|another|by the way|btw|plus|one more thing|in addition|secondly|second(?=,)|the second|separately)\\b");
    private static final Pattern CONJUNCTION = Pattern.compile("(?i)(?:and|but) ");

    /** The stronger reasons to cut come first: a connective, a sentence's end, and a comma or a conjunction. */
    private static final int STRONGEST = 3;

    private EnglishClauses() {}

    static boolean hasConnectiveAt(String text, int at) {
        return CONNECTIVE.matcher(text).region(at, text.length()).lookingAt();
    }

    /** Returns how strong a reason there is to cut before a position; 0 if there is none. */
    static int strength(String text, int at) {
        if (at < 2 || !Character.isWhitespace(text.charAt(at - 1)) || Character.isWhitespace(text.charAt(at))) {
            return 0;
        }
        if (hasConnectiveAt(text, at) && !text.startsWith("and ", Math.max(0, at - "and ".length()))) {
            return STRONGEST;
        }
        char before = text.charAt(at - 2);
        if (".!?;".indexOf(before) >= 0 || text.charAt(at - 1) == '\n') {
            return 2;
        }
        return before == ','
                        || CONJUNCTION.matcher(text).region(at, text.length()).lookingAt()
                ? 1
                : 0;
    }
}
