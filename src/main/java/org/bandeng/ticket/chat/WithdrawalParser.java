package org.bandeng.ticket.chat;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.conversation.confirmation.ConfirmationAnswer;
import org.bandeng.dialog.AnswerPatterns;

/** Parses withdrawals of several tickets, and messages that take a withdrawal back. */
final class WithdrawalParser {

    private static final Pattern WANTED_AFTER_ALL = Pattern.compile(
            "(?:等等|等一?下|不对|不行|别别别?|算了|不好意思|刚才|那个|[那先我哎呀啊]){0,9}+(?:(?:(?:别|不[要用]?|没(?:说要?|让你?)|谁让你)(?:取消|撤)的?|恢复一下|你们(?:还是)?来(?:修|一趟)?(?=吧)|还?要修的?|(?:取消|撤回?)错|还是[得要]?(?:派个?人|让师傅|请你们|麻烦你们)?过?来?(?:修|来|看看?|处理)(?:一?下|一趟)?)[了吧啊]{0,3}){1,3}");

    private static final Pattern SETTLED = Pattern.compile("(?<!没|以为)[修弄]好了|不用(?:来|修|了)|自己找(?!不)");
    private static final Pattern CLAUSE = Pattern.compile("[，,。！!\\s]+");

    /** Matches a count of all tickets. A bare 都 is not enough: 我都不想报了 is about one. */
    private static final Pattern COUNT =
            Pattern.compile("(?<![们咱我他])([两俩三四2-4])[个件条单]?事?全?都(?:[帮给]我)?(?:取消|撤|不[用要修报](?:修|来|管)?了|算了|是?$)");

    private static final Pattern ALL = Pattern.compile("(?:全?都是?|全部?)(?:(?:取消|撤[销回掉]?)[了吧]{0,2}|不[要用]了)?");
    private static final Pattern EXCEPTION = Pattern.compile("除了|留|别[取撤]|不[要用]?[取撤]|都不是|都要修");
    private static final Pattern NAMED = Pattern.compile(
            "(\\p{IsHan}{1,3}?)的?那[个件单条](?:不用[修管来]?了|取消[了吧]?|撤了吧?)(?:[，,。\\s]\\p{IsHan}{1,4}?还?[得要]修的?)?[。！!]?");
    private static final Pattern POSITIONS = Pattern.compile("[1-9](?:[和跟与、，,\\s]{1,2}[1-9])+");

    private static final Pattern KEPT =
            Pattern.compile("(?<![不没别必]|[不无]需|本来|不是|自己)(?:[要得]你?们?来?(?:修|换|弄|处理|管)|继续[修办]|留着|保留|照常)");

    private WithdrawalParser() {}

    /** Returns whether a withdrawal also asks for a job: 灯要修 下水不用了. */
    static boolean keepsAJob(String words) {
        return KEPT.matcher(words).find();
    }

    /**
     * Returns whether a clause of the text asks for the withdrawn job after all: 不行拧不动 还是来吧.
     *
     * @param isNewReport tells whether the other clauses report something else
     */
    static boolean takesBack(String words, Predicate<String> isNewReport) {
        Predicate<String> wanted = WANTED_AFTER_ALL.asMatchPredicate();
        String rest = CLAUSE.splitAsStream(words).filter(wanted.negate()).collect(Collectors.joining(" "));
        return CLAUSE.splitAsStream(words).anyMatch(wanted)
                && (rest.isBlank() || !SETTLED.matcher(rest).find() && !isNewReport.test(rest));
    }

    /** Returns the name of what a text withdraws: 下水 in 下水那个不用了 灯还得修. Returns empty if the text says anything more. */
    static Optional<String> withdrawnName(String words) {
        Matcher named = NAMED.matcher(words);
        return named.matches() ? Optional.of(named.group(1)) : Optional.empty();
    }

    /** Returns whether the text counts all of so many tickets, without an exception: 两个都不用了. */
    static boolean countsAll(String words, int tickets) {
        Matcher count = COUNT.matcher(words);
        return count.find()
                && AnswerPatterns.ordinal(count.group(1).replace('俩', '两')) == tickets
                && !EXCEPTION.matcher(words).find();
    }

    /** Returns the offered tickets that an answer selects exactly, by position, number or as a whole. */
    static List<String> chosen(String answer, List<String> offered) {
        if (ConfirmationAnswer.isQuestion(answer)) {
            return List.of();
        }
        int position = AnswerPatterns.ordinal(answer);
        if (position > 0 && position <= offered.size()) {
            return List.of(offered.get(position - 1));
        }
        String number = AnswerPatterns.normalize(answer).replace("编号", "");
        return offered.contains(number) ? List.of(number) : several(answer, offered);
    }

    /** Returns the offered tickets that an answer selects together: 都撤, 1和2. Returns none for any other answer. */
    static List<String> several(String answer, List<String> offered) {
        if (POSITIONS.matcher(answer).matches()) {
            List<Integer> positions = Stream.of(answer.split("\\D+"))
                    .map(Integer::valueOf)
                    .distinct()
                    .toList();
            return positions.stream().allMatch(position -> position <= offered.size())
                    ? positions.stream()
                            .map(position -> offered.get(position - 1))
                            .toList()
                    : List.of();
        }
        boolean all = ALL.matcher(AnswerPatterns.normalize(answer)).matches()
                && !EXCEPTION.matcher(answer).find();
        // 谁说两个都不用了 counts them too, but does not begin with the count.
        return all || COUNT.matcher(answer).lookingAt() && !answer.contains("吗") && countsAll(answer, offered.size())
                ? offered
                : List.of();
    }
}
