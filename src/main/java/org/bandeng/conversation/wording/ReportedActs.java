package org.bandeng.conversation.wording;

import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.knowledge.document.Prompts;

/** Compares what two wordings of a reply say that the bot has done. It goes by the words in {@code prompts/acts.txt}. Pure. */
final class ReportedActs {

    /** 没法替您催 reports no act. */
    private static final String NOT_DENIED = "(?<![不没无未][法能有再会]?(?:[替帮给]您)?)";

    private static final List<Pattern> ACTS = Prompts.instructions("acts")
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(words -> Pattern.compile(NOT_DENIED + "(?:" + words + ")"))
            .toList();

    private ReportedActs() {}

    /** Returns whether the rewording reports every act of the fixed reply, and no other. */
    static boolean areSame(String fixed, String reworded) {
        return ACTS.stream().map(Pattern::asPredicate).allMatch(act -> act.test(fixed) == act.test(reworded));
    }
}
