package org.bandeng.conversation;

import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.data.Coded;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.RatingParser;
import org.bandeng.nlu.FollowUpIntent;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.Prediction;

/** The intent of a resident's reply to a message of ours, as named in the {@code follow-up} script. */
public enum ReplyIntent implements Coded {
    /** A rating from 1 to 5: 5, 五星, 满意. */
    MARK,
    /** A selection from the list just shown: 第二个. */
    CHOICE,
    /** The problem is fixed: 好了, 灯亮了. */
    DONE,
    /** The problem is not fixed although we said so, or nobody came: 没修好, 还是不亮. */
    UNDONE,
    /** A request for progress or speed: 还没来, 什么时候来, 催一下. */
    URGE,
    /** A withdrawal: 不用修了, 按错了. */
    CANCEL,
    /** A correction: 说错了 是西门. */
    CORRECT,
    /** Thanks: 谢谢, 辛苦了. */
    THANKS,
    /** A picture without text. */
    PICTURE,
    /** A correction of what is broken: 不是灯，是门禁. */
    CATEGORY,
    /** A question that the assignee must answer: 这个收费吗. */
    QUESTION,
    /** A wish not to be named: 别说是我反映的. */
    ANONYMOUS,
    /** Any other text. */
    WORDS;

    private static final double PROBABLE = 0.5;
    private static final double CLEAR = 0.75;

    /**
     * The threshold is high because nobody comes after a mistaken withdrawal. Less certain texts are noted on the ticket for
     * staff.
     */
    private static final double WITHDRAWAL_THRESHOLD = 0.7;

    /** Matches texts that call off the visit, even one to check the result: 自己亮了 不用来了. */
    private static final Pattern CALLED_OFF =
            Pattern.compile("不用(?:再)?(?:来|管|修|派|过来|跑|弄|处理|麻烦)|(?<!特)别(?:再|白)?(?:来|派|修|跑)|白跑|撤(?:了|掉|单)|取消");

    /** The classifier takes every 又 for a relapse. */
    private static final Pattern WORKS_AGAIN = Pattern.compile("(?:现在|自己|它|灯){0,2}又(?:亮|好|通|正常|能用|来[水电气])[了啦][。！!]?");

    /** The classifier alone takes some short faults (散架了, 不通了) for good news. */
    private static final Pattern SOLVED = Pattern.compile(
            "(?:好|亮|通|行|可以|能.{1,2}|[来有][水电气]|[水电气]来|[开挪清收]走|找到)[了啦咯喽]|解决|恢复|正常|搞定|(?<!人)没事|没问题|没有?坏|不[用漏堵吵闪]|[看搞弄]错了");

    /** Negations, wishes, questions and relapses that contain the words of good news. */
    private static final Pattern NOT_SOLVED = Pattern.compile(
            "[不没未](?:[太大够有人法给能]|怎么|完全|是很)?(?:[好亮通行用]了(?<!不用了)|解决|恢复|正常)|^没有?[水电气]了$|不能.{1,2}了|不可以了|[吗没]$|(?:解决|恢复)不|可能坏|(?:地上|地面|[边道])有水|又[坏漏堵不]|不亮$|赶紧|尽快|什么时候|[?？]$");

    /** Matches a wish for later: 修好了告诉我一声. */
    private static final Pattern ONCE_FIXED = Pattern.compile(
            "(?:[好完通]了?|解决了?)(?:[以之]?后|的话)?[，,\\s]?(?:请|麻烦|记得|你们?|就|再){0,3}(?:(?:告诉|通知|联系|[叫喊])一?下?我|[跟和给]我(?:说|讲|回|打|发|来个)|(?<=^.{0,3}好了)(?<!已经.?好了)(?:(?:说|告诉|通知)一声|[回打]个?电话)$)");

    private static final Pattern REPAIRED = Pattern.compile("(?:修|换|弄|处理|解决)好|(?<![让叫用])师傅");

    private static final Pattern TRAILING_PUNCTUATION = Pattern.compile("[\\s。！!？?~～.、…]+$");
    private static final Pattern QUESTION_ENDING = Pattern.compile("(?:吗|没|没有|呢)$");

    private static final Pattern ARRIVAL =
            Pattern.compile("(?:师傅|物业|保安|消防[车员队]?|救护车|警察|医生|1[12][09]|人)(?:已经|刚|都)?(?:到|来)[了啦][。！!]?");

    private static final Pattern ASKS =
            Pattern.compile("(?:吗|\\p{L}[?？]{1,3}|多少钱?|是谁)[啊呀。]?$|要不要|用不用|收不收|需不需|能不能|谁来|谁出");

    private static final Pattern NOT_TO_BE_NAMED =
            Pattern.compile("(?<!不用|不必|不需要|无需|(?<!要)不要)(?:匿名|保密)|(?:别(?![人的忘])|不要|不能(?![开关用进走])|不想|甭)[^，,。]{0,7}"
                    + "(?:是我|提我|我的?名字|我家?的?门牌|透露|暴露|把我.{0,4}(?:说出|给他)|(?:说|告诉|知道|讲).{0,3}(?:谁|我)(?:投诉|举报|反映|说的)|公开我)");

    private static final Map<ReplyIntent, Pattern> PATTERNS = new LinkedHashMap<>();

    static {
        PATTERNS.put(CHOICE, Pattern.compile("第?[一二三四五六七八九1-9](个|项|条|件|单)(的)?(事|工单)?(吧|呢|啊|怎么样了?)?"));
        PATTERNS.put(
                THANKS,
                Pattern.compile(
                        "(好的?|嗯{1,9}|哦|行|收到|知道了|太好了)?(，|,)?(谢谢|多谢|感谢|谢了|辛苦|麻烦了|给力|点赞|好人一生平安|真不错|效率真高)(?!.*(?:但|可是|还是|不过)).{0,12}"));
        PATTERNS.put(
                UNDONE,
                Pattern.compile("(又|还是|依然|仍然|依旧|照样).{0,6}(坏|不亮|不行|不能|没好|漏|堵|不通|停|黑|占|响|吵|臭|脏|乱|不转|没水|没电|老样子|一样)"
                        + "|(没|没有|未|并没有?)(给)?(修|弄|处理|解决|搞|办|清理|挪|换|收拾)(好|完|成|走|掉|干净)?(的|了)?"
                        + "|根本没.{0,6}|哪里?(修|弄|处理)?好了|骗人|假的|没解决|没处理|没效果|不管用|没用(?![半一两几多0-9])"));
        PATTERNS.put(
                URGE,
                Pattern.compile("还?(没|没有|未)(人)?(人)?(来|到|动静|消息|回复|回音|反应|进展|结果|管|人管|人来|见人|看到人|联系我)"
                        + "|(什么时候|啥时候|几时|几点|哪天|多久|多长时间|何时|还要多久|还得多久).{0,8}(来|修|好|处理|解决|弄|到|上门|能|有|等)?"
                        + "|催.{0,4}|快(点|些|一点)|抓紧|尽快|赶紧|怎么还(没|不).{0,6}|等了.{0,6}(天|小时|久|半天)|人呢|来(了)?没|来不来|到哪(儿|里)?了|有没有人"
                        + "|(修|办|处理|弄|解决)(好|完)?(了)?(没|吗|没有)|好了(吗|没|没有)|怎么样了|咋样了|有进展|有消息|进展|进度"));
        PATTERNS.put(
                DONE,
                Pattern.compile(
                        "(?<![不没])(修好|好|亮|通|可以|能用|解决|处理好|处理|弄好|办好|搞定|恢复|正常|挪走|开走|清走|清理|换好|来水|来电|不漏|不堵|没问题|走)(啦|了)"));
    }

    /** Matches closing phrases that clearly withdraw a report, whatever reason precedes them. */
    private static final Pattern NEVER_MIND = Pattern.compile("(?:当我?没[说报]过?|不麻烦你?您?们?了|不报了)[吧哈啊。！!]{0,3}$");

    /** Matches a withdrawal that names its ticket. The name misleads the classifier: 电梯那个取消. */
    private static final Pattern THAT_ONE = Pattern.compile(
            "把?([\\p{IsHan}&&[^把别不没谁你我怎咋为啥]]{1,3}?)的?那[个件单条]事?[，,\\s]?(?:[帮给]我|就|先)?(?:取消|撤[回销了掉])[了掉]?[吧啊。！!]{0,2}");

    /** Matches texts that show the work is still wanted: 先别取消, 别来太早, 明天再来, 再不修我不报了. */
    private static final Pattern STILL_WANTED = Pattern.compile(
            "(?:别|不要|怎么|咋|谁)把.{0,8}(?:取消|撤)|(?:谁[让叫说]|为什么|为啥|凭什么|怎么给).{0,3}(?:取消|撤)|(?:以后|再也|下次)我?不报|^(?!.*[好通亮]了).*(?:[明后]天[先就]?(?:别|不用)来|来之?前)|(?:别|不[要用能想]?|甭)(?:给我|急着|先)?(?:取消|撤)|别来(?:太|得)|没(?:说|有|想|让)要?(?:取消|撤)|不是要?(?:取消|撤)|说.{0,3}报过了$|^(?!.*(?:取消|撤|不用?[弄修报]|[好通亮]了)).*(?:不在家|家里没人|先别|尽快)|等[明后]天|(?:今天|[上中下]午|晚上)[先就]?(?:别|不用)来|再不|的话|(?:明天|后天|改天|下午|晚点|周.)再?来");

    /** Returns whether a text says that the problem is not fixed, even if it also contains a rating. */
    public static boolean isUndone(String words) {
        Pattern undone = PATTERNS.get(UNDONE);
        return undone != null && undone.matcher(words).find();
    }

    /**
     * Determines the intent of a reply from patterns and the classifier.
     *
     * @param intent the classifier's prediction
     */
    public static ReplyIntent of(String words, Prediction<Intent> intent) {
        ReplyIntent kind = classify(words, intent);
        return kind == DONE && ONCE_FIXED.matcher(words).find() ? WORDS : kind;
    }

    private static ReplyIntent classify(String words, Prediction<Intent> intent) {
        ReplyIntent said = of(words);
        if (said != MARK && callsOff(words, intent)) {
            return CANCEL;
        }
        if (isArrival(words)) {
            return WORDS;
        }
        if (said == MARK || said == CHOICE || intent.probability() < PROBABLE) {
            return said;
        }
        return switch (intent.kind()) {
            case CANCEL -> intent.probability() >= WITHDRAWAL_THRESHOLD && !isStillWanted(words) ? CANCEL : WORDS;
            case CORRECT -> CORRECT;
            case DONE ->
                said == URGE && !isSolved(words)
                        ? URGE
                        : NOT_SOLVED.matcher(words).find() ? WORDS : DONE;
            case UNDONE -> WORKS_AGAIN.matcher(words).matches() ? DONE : UNDONE;
            case PROGRESS -> URGE;
            case THANKS -> said == UNDONE && AnswerPatterns.describesProblem(words) ? UNDONE : THANKS;
            // 灯又坏了 is a report, and may be about something that was said to be repaired.
            case REPORT -> said == UNDONE ? UNDONE : WORDS;
            default -> WORDS;
        };
    }

    /** Returns whether the text calls off the visit and the classifier tends to agree. */
    static boolean callsOff(String words, Prediction<Intent> intent) {
        boolean ends = intent.kind() == Intent.CANCEL || intent.kind() == Intent.DONE;
        return !isStillWanted(words)
                && (THAT_ONE.matcher(words).matches()
                        || NEVER_MIND.matcher(words).find()
                                && (ends
                                        || intent.probability() < WITHDRAWAL_THRESHOLD && words.matches(".*当我?没[说报].*"))
                        || ends && (intent.probability() >= PROBABLE || words.contains("不用来了")) && isCalledOff(words));
    }

    /** Returns the name in a withdrawal such as 电梯那个取消; empty if the text names nothing or only points back. */
    public static Optional<String> withdrawnName(String words) {
        Matcher withdrawal = THAT_ONE.matcher(words);
        return withdrawal.matches()
                ? Optional.of(withdrawal.group(1)).filter(name -> !name.matches("刚.*|[前上后]面|之前|最[早后]"))
                : Optional.empty();
    }

    /** Tells apart the comments on a ticket that need their own answer. All others are {@link #WORDS}. */
    public static ReplyIntent ofComment(String words, Prediction<FollowUpIntent> followUp) {
        if (NOT_TO_BE_NAMED.matcher(words).find()) {
            return ANONYMOUS;
        }
        boolean asks = followUp.kind() == FollowUpIntent.JOB_QUESTION && followUp.probability() >= CLEAR;
        return asks || ASKS.matcher(words).find() ? QUESTION : WORDS;
    }

    /** Returns whether the text says that help has arrived. The classifiers confuse it with the question whether it has. */
    public static boolean isArrival(String words) {
        return ARRIVAL.matcher(words).matches();
    }

    static boolean isStillWanted(String words) {
        return STILL_WANTED.matcher(words).find();
    }

    /** Returns whether a text says in so many words that the problem is gone. */
    static boolean isSolved(String words) {
        return SOLVED.matcher(words).find() && !NOT_SOLVED.matcher(words).find();
    }

    /** Returns whether the visit is called off without our having repaired anything. 修好了 不用再来了 means that somebody has come. */
    private static boolean isCalledOff(String words) {
        return CALLED_OFF.matcher(words).find()
                && (words.contains("自己") || !REPAIRED.matcher(words).find());
    }

    /** Determines the intent of a reply from patterns alone. */
    public static ReplyIntent of(String words) {
        String plain = TRAILING_PUNCTUATION
                .matcher(Normalizer.normalize(words, Normalizer.Form.NFKC).strip())
                .replaceAll("");
        if (RatingParser.parse(words).isPresent() && !plain.startsWith("第")) {
            return MARK;
        }
        boolean question = QUESTION_ENDING.matcher(plain).find() || words.endsWith("？") || words.endsWith("?");
        for (Map.Entry<ReplyIntent, Pattern> each : PATTERNS.entrySet()) {
            boolean whole = each.getKey() == CHOICE || each.getKey() == THANKS;
            if (whole
                    ? each.getValue().matcher(plain).matches()
                    : each.getValue().matcher(plain).find()) {
                return each.getKey() == DONE && question ? URGE : each.getKey();
            }
        }
        return WORDS;
    }
}
