package org.bandeng.visit.chat;

import java.util.List;
import org.bandeng.chinese.Clauses;
import org.bandeng.conversation.MessageContext;
import org.bandeng.visit.Visit;

/**
 * Finds good news that also tells what the person is doing: 老太太挺好，正包饺子呢. An addition without 正 or 在, such as 脚肿了, counts as a worry.
 * No rule tells an activity from every illness (在吸氧), so a match is only good for asking the visitor.
 */
final class GoodNews {

    private GoodNews() {}

    /** Once somebody has worried, or while the next step after silence is not the call, nothing waits for a confirmation. */
    static boolean isLikely(String words, Visit visit, MessageContext context) {
        List<String> clauses = Clauses.of(words);
        return (visit.status() == Visit.Status.ASKED || visit.status() == Visit.Status.AGAIN)
                && !context.isEmergency(words)
                && !context.isEmergency(FindingParser.besides(words))
                && !HomeFaults.RESERVATION.matcher(words).find()
                && HomeFaults.faultsIn(words, context).isEmpty()
                && clauses.stream().anyMatch(FindingParser::saysWell)
                && clauses.stream()
                        .allMatch(clause -> FindingParser.saysWell(clause)
                                || (FindingParser.tellsOfDoing(clause) && !mayWorry(clause, context)));
    }

    private static boolean mayWorry(String clause, MessageContext context) {
        // The clause is about the person even if it leaves the pronoun out, as 两天没吃饭了 does.
        String told = "她" + clause;
        return FindingParser.tellsOfSomebody(told, false)
                || FindingParser.missesSomebody(told)
                || context.mayTellOfHarm(clause);
    }
}
