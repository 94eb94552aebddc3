package org.bandeng.conversation.wording;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.ResourceLines;

/** Checks what a reworded reply says about a ticket. It goes by the words in {@code chinese/claims.txt}. Pure. */
final class Claims {

    /** 没法替您催 claims nothing. */
    private static final String NOT_DENIED = "(?<![不没无未][法能有再会人]?(?:[替帮给]您)?)";

    private static final List<Pattern> ACTS = read("act ");
    private static final List<Pattern> STATES = read("state ");
    private static final List<Pattern> DEADLINES = read("deadline ");

    private Claims() {}

    /** Returns whether the rewording reports every act of the fixed reply, and no other. */
    static boolean haveSameActs(String fixed, String reworded) {
        return ACTS.stream().map(Pattern::asPredicate).allMatch(act -> act.test(fixed) == act.test(reworded));
    }

    /** Returns whether each state and deadline in a rewording stands in what is known of the ticket. */
    static boolean areTrue(String reworded, String known) {
        Set<String> deadlines = deadlinesIn(known).collect(Collectors.toSet());
        return STATES.stream().map(Pattern::asPredicate).allMatch(state -> !state.test(reworded) || state.test(known))
                && deadlinesIn(reworded).allMatch(deadlines::contains);
    }

    private static Stream<String> deadlinesIn(String text) {
        return DEADLINES.stream()
                .flatMap(deadline -> deadline.matcher(text.replace(" ", "")).results())
                .map(MatchResult::group);
    }

    private static List<Pattern> read(String kind) {
        return ResourceLines.of("/chinese/claims.txt").stream()
                .filter(line -> line.startsWith(kind))
                .map(line -> Pattern.compile(NOT_DENIED + "(?:" + line.substring(kind.length()) + ")"))
                .toList();
    }
}
