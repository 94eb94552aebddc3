package org.bandeng.visit.chat;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;

/**
 * Separates what is broken in a home from what a visitor says about the person. Pure.
 *
 * @param faults the clauses about a fault; empty if there are none
 * @param rest the other clauses
 */
record HomeFaults(String faults, String rest) {

    private static final Pattern WHOSE =
            Pattern.compile("^(?:就是|只是|不过|但是?|另外|还有|对了|顺便|[跟和]我说|说|老人家?|老太太|老爷子|大[爷妈]|阿姨|[他她]|家里|[家的])*+");

    /** It belongs to the fault. Any other word in its clause may be a worry: 她自己修的时候闪了腰. */
    private static final Pattern WISH = Pattern.compile("(?:[想请找叫个人来]|师傅|麻烦)*+修(?:一下|一?修)?[吧吗]?");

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

    /** In a report, 家里 would be the visitor's own home. */
    private static String withoutOwner(String clause) {
        return WHOSE.matcher(clause).replaceFirst("");
    }
}
