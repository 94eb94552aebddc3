package org.bandeng.visit.chat;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Script;

/**
 * Separates what is broken in a home from what a visitor says about the person. Pure.
 *
 * @param faults the clauses about a fault; empty if there are none
 * @param rest the other clauses
 */
record HomeFaults(String faults, String rest) {

    /** These words take back some of the good news before them. */
    static final Pattern RESERVATION = Pattern.compile("就是|只是|不过|但是?");

    private static final Pattern WHOSE =
            Pattern.compile("^(?:" + RESERVATION + "|另外|还有|对了|顺便|[跟和]我说|说|老人家?|老太太|老爷子|大[爷妈]|阿姨|[他她]|家里|[家的])*+");

    /** It belongs to the fault. Any other word in its clause may be a worry: 她自己修的时候闪了腰. */
    private static final Pattern WISH = Pattern.compile("(?:[想请找叫个人来]|师傅|麻烦)*+修(?:一下|一?修)?[吧吗]?");

    /** The category model has never seen illnesses, and takes 血管堵了 for a drain, but is less sure of it than this. */
    private static final double CERTAIN_FAULT = 0.95;

    /** @param isFault gets each clause without its owner */
    static HomeFaults in(String words, Predicate<String> isFault) {
        Map<Boolean, List<String>> clauses = Clauses.of(words.replace("就是", "，就是")).stream()
                .collect(Collectors.partitioningBy(clause -> isFault.test(withoutOwner(clause))));
        List<String> faults = clauses.getOrDefault(true, List.of());
        return faults.isEmpty()
                ? new HomeFaults("", words)
                : new HomeFaults(
                        faults.stream().map(HomeFaults::withoutOwner).collect(Collectors.joining("，")),
                        clauses.getOrDefault(false, List.of()).stream()
                                .filter(WISH.asMatchPredicate().negate())
                                .collect(Collectors.joining("，")));
    }

    /** A worry does not hide a fault beside it. Only the fault's own clauses reach the ticket. */
    static String faultsIn(String words, MessageContext context) {
        return in(words, clause -> isCertainFault(clause, context) || namesFault(clause, context))
                .faults();
    }

    static boolean isCertainFault(String clause, MessageContext context) {
        return !FindingParser.namesPerson(clause)
                && context.categoryOf("我家" + clause, CERTAIN_FAULT)
                        .filter(Script::isConcrete)
                        .isPresent();
    }

    /** The blocked toilet must not hide the cough in 老人有点咳嗽，马桶也堵了. */
    static boolean isAboutWork(String words, MessageContext context) {
        if (!FindingParser.isAboutWork(words)) {
            return false;
        }
        String rest = in(words, clause -> isCertainFault(clause, context)).rest();
        return FindingParser.isAboutWork(rest) || !FindingParser.namesPerson(rest) || context.isEmergency(words);
    }

    private static boolean namesFault(String clause, MessageContext context) {
        return AnswerPatterns.describesProblem(clause)
                && context.release().scripts().all().stream()
                        .anyMatch(script -> script.isConcrete() && script.hasKeywordIn(clause))
                && context.isReport("我家" + clause);
    }

    /** In a report, 家里 would be the visitor's own home. */
    private static String withoutOwner(String clause) {
        return WHOSE.matcher(clause).replaceFirst("");
    }
}
