package org.bandeng.visit.chat;

import java.util.Optional;
import java.util.regex.Pattern;
import org.bandeng.visit.Visit;

/** Reads what a steward or a coordinator found. Bad news wins: a wrong "all is well" would end the search. Pure. */
final class FindingParser {

    private static final String CALL = "(?:电话|手机|座机|[打拨][了过])";
    private static final String NOT_REACHED = "没有?打通|打不通|[没无]有?人接|不接电话|电话.{0,3}(?:[没不]接|不通)|关机|停机|联系不[上到]|没有?联系[上到]|"
            + CALL + "[^，,。门]{0,8}(?:[没不未]有?[接通]|无法接通|没人听|没(?:反应|回音)|占线|忙音|空号|不在服务区)|拨不通";
    private static final String KNOCKING = "敲.{0,8}";
    /** Knocking with nothing but the visitor's own efforts: 敲门叫了好几声. */
    private static final String OWN_EFFORT = "敲[0-9十分钟的里屋面家老门窗了过也都还是叫喊拍按铃人他她半天好很久几两三多次遍声下一直阵会，,\\s]{0,8}";

    private static final String NO_ANSWER =
            "[没无]有?人(?:应|答|开门|在)|[没不]开门|" + KNOCKING + "(?:没|不)有?(?:人|动静|反应|应|开)|没有?[见看][到着]人?|家里没人|(?:不|没有?)在家";
    private static final String REACHED = "打通了|电话通了|联系[上到]了|接电话了";
    private static final String SEEN = "已经?看望|看望过?了|[见看][到着](?:人|她|他|老人)了|见[到着过]了|(?:去看?|看)过了|找到人?了";

    private static final String REMARK = "[他她](?!们)|老人|.{0,4}(?:大爷|大妈|爷爷|奶奶).|.{0,3}(?:去不了|没去)|.{0,12}换个?人去";

    /** 挺好的 alone answers the question. With more words, a model would cut the rest off as the visitor's own matter. */
    private static final String QUALIFIED = "(?:(?:人|一切|都){0,2}[挺很都]好|人没事)的?[^的].{2}";

    /** Matches every line that may contain a finding. */
    static final String ANY = "(?<words>(?=.{0,60}?(?:" + String.join("|", NOT_REACHED, NO_ANSWER, REACHED, SEEN) + ")|"
            + REMARK + "|" + QUALIFIED + ").{2,2000})";

    private static final String WELL = "[挺很还]?好|正常|平安|不错|没(?:啥|什么)?(?:事|问题)";
    private static final String HARMLESS =
            "(?:[\\p{P}\\s&&[^?？]]|本人|老(?:人家?|爷子|太太|头儿?)|大[爷妈娘]|爷爷|奶奶|阿姨|人|[他她我都也的了呢啊着]|刚|已经|今天|电话|一切|身体|精神|" + WELL
                    + "|放心|谢谢|不用担心|在家|出?去?(?:买菜|散步|遛弯)){0,30}";
    private static final String ACKNOWLEDGEMENT = "(?:[\\p{P}\\p{S}\\s]|[好行嗯哦的了啊吧哈你您我就]|(?i:ok)|收到|知道|明白|没问题|多?谢|辛苦|在吗"
            + "|[今明]天|[上中下]午|[早晚]上|下班后?|吃完饭|[一等待]会儿?|马上|现在|这就|[0-9一二两三四五六七八九十]点?半?|[过再]?去(?:看看|看一下)?(?![了过])){1,20}";

    private static final String PRONOUN = "(?<!其)[他她](?!们)";
    private static final String THIRD_PERSON = PRONOUN + "|老人";
    private static final String FOR_DAYS = "(?:[0-9一两二三四五六七八九十几多半]个?(?:[天周月]|星期|礼拜)|[好很]久).{0,4}没";
    private static final String WORRY = "不放心|(?<![别用不])担心|不对劲";
    private static final String PERSON = "[人他她爷奶妈姨]";

    /** 物业说两天没见他了 only names who has told of the person. */
    private static final Pattern OTHER_SUBJECT =
            Pattern.compile("(?:物业|师傅|业主|住户)(?!.{0,4}说.+(?:[他她]|老人)|.{0,4}说老人)|下水|管道|马桶|电梯|门禁|编号|工单|车主");

    private FindingParser() {}
    /** Whether the words are about a ticket rather than a visit. */
    static boolean isAboutWork(String words) {
        return OTHER_SUBJECT.matcher(words).find();
    }

    static boolean namesPerson(String words) {
        return has(PERSON, words);
    }

    /** Whether the words have the number of a flat or a ticket, are about the writer's own family, or are a message to pass on. */
    static boolean pointsElsewhere(String words) {
        return has("[0-9]{3}|我[家妈爸]|^告诉|^跟", words);
    }

    /** Whether the words deny something of a third person, tell of a danger to them, or of anything behind their door. */
    static boolean tellsOfSomebody(String words, boolean danger) {
        return has("屋里|门缝", words)
                || has(danger ? THIRD_PERSON : "(?s)^(?=.*[没不]).*(?:" + THIRD_PERSON + "|邻居.?说)", words);
    }

    /** Whether the writer worries about a third person, or has missed them for days. That counts even without an open visit. */
    static boolean missesSomebody(String words) {
        // 老人 also begins the names of things: 老人活动室三天没开门.
        return (has(FOR_DAYS, words) || has(WORRY, words))
                && has(PRONOUN + "|老爷子|老太太|大[爷妈]|老人[家已经都有这好]*(?:" + FOR_DAYS + "|一直|今天|最近)|(?:没.{0,3}|担心)老人", words);
    }

    static boolean mentionsCall(String words) {
        return has(CALL, words);
    }

    /** Whether the words only greet, thank or say when the colleague will go. */
    static boolean isAcknowledgement(String words) {
        return words.matches(ACKNOWLEDGEMENT);
    }

    /** Whether bad news comes with more than the visitor's own efforts. Anything more counts as a worry: 没人应，报纸堆了三天. */
    static boolean saysMore(String words) {
        String rest = besides(words).replaceAll(HARMLESS, "");
        return !rest.matches("(?:[敲按铃门家里应答开去看过上打还是]|一直|半天)*+") && !isAcknowledgement(rest);
    }

    /** Returns the good news in words that are all about the person's being well. 去看过了 alone may be about a repair. */
    static Optional<Visit.Finding> wellBeing(String words) {
        boolean well = has("[挺很都]好|不错|没事", words);
        return parse(words)
                .or(() -> well ? parse("见到人了，" + words) : Optional.empty())
                .filter(finding -> finding.isGood() && (well || has(PERSON, words)));
    }
    /** Whether a clause says that the person is well, and nothing else. */
    static boolean saysWell(String clause) {
        return has(WELL, clause) && besides(clause).matches(HARMLESS);
    }

    /** Whether a clause only says that the visitor has been there, or what the person is doing: 正包饺子呢. */
    static boolean tellsOfDoing(String clause) {
        return besides(clause).matches("我?刚?去过?了|" + HARMLESS + "(?:[正在].+)?");
    }

    /** Empty if the words leave a doubt, such as 打通了她儿子的电话 or 刚才没人应，现在见到人了. */
    static Optional<Visit.Finding> parse(String words) {
        if (has(
                REACHED + "|" + SEEN,
                words.replaceAll(NOT_REACHED + "|" + NO_ANSWER + "|(?:去看?|看)过了(?=.*[没不无](?!事|错))", ""))) {
            return !besides(words).matches(HARMLESS)
                            || has(NOT_REACHED + "|" + NO_ANSWER, words)
                            || words.matches("我?去过了")
                    ? Optional.empty()
                    : Optional.of(has(SEEN, words) ? Visit.Finding.SEEN : Visit.Finding.REACHED);
        }
        if (has(NOT_REACHED, words)) {
            return Optional.of(has(NO_ANSWER, words) ? Visit.Finding.NEITHER : Visit.Finding.NOT_REACHED);
        }
        return Optional.of(Visit.Finding.NO_ANSWER).filter(finding -> has(NO_ANSWER, words));
    }

    private static boolean has(String regex, String words) {
        return Pattern.compile(regex).matcher(words).find();
    }

    /** What is said besides the finding, such as 倒在地上. */
    static String besides(String words) {
        // What the visitor noticed while knocking must stay: 敲门闻到煤气味没人应.
        return words.replaceAll(
                String.join("|", NOT_REACHED, NO_ANSWER, REACHED, SEEN).replace(KNOCKING, OWN_EFFORT), "");
    }
}
