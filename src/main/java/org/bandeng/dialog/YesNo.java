package org.bandeng.dialog;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.EnglishText;
import org.bandeng.chinese.Fillers;
import org.bandeng.chinese.TextPattern;

/** How a text answers a yes-or-no question. This is the only reader of yes and no: the more a wrong yes would cost, the stricter the method. */
public enum YesNo {
    YES,
    NO,
    /** It may be an answer, or only mean "I have read it": 好的 to the question whether to withdraw a ticket. */
    UNCLEAR,
    /** It is about something else. */
    OTHER;

    private static final Set<String> YES_WORDS = Set.of(
            "是", "是的", "对", "对的", "好", "好的", "有", "加", "加入", "需要", "要的", "同意", "行的", "好啊", "可以的", "是这样", "就这样", "可以",
            "行", "没错", "确认", "嗯", "嗯嗯", "ok", "yes", "y", "要", "没问题", "是呢", "对头", "系", "係", "确定", "嗯呐", "嗯哪", "可不咋");
    private static final Set<String> NO_WORDS = Set.of(
            "不是", "不是的", "不对", "不", "不行", "不可以", "错", "错了", "有误", "no", "n", "不要", "否", "改一下", "没有", "没", "不用", "不加",
            "不需要");

    /** Matches 清楚了谢谢 and 好的麻烦了, but not 好像没有 or 有吗. */
    private static final Pattern YES_AND_MORE = Pattern.compile(
            "yeah|yep|sure|okay|yesplease|correct|confirm|thatsright|(是的|对的|好的|好嘞|可以|愿意|清楚|明白|懂|同意|行|成)(了|的)?(谢谢|麻烦|辛苦|登记|就这样|没问题|吧|啊|呀|您|你|了|就|这|样)*");

    private static final Pattern NO_AND_MORE =
            Pattern.compile("nope|nothanks|(先不|还是不|暂时不|都不|不)(用|要|必|想|是|对|了|行|愿意|同意|需要|加入|一起|登记|调解|谢谢|吧|啊|呀|太|很)*");

    /** Means yes when the bot asks whether somebody is in danger: 里头有个老太太, 两个人在里面. */
    private static final Pattern SOMEBODY = Pattern.compile(
            "(里面|里头|现在|电梯里)*+(还)?有(人|个|一个|两个|几个|老|小孩|孩子|好几).*|(?>.*?(?:个人|老人|老太太|大爷|孩子|小孩)).*(在里|困|关在|出不来).*");

    private static final Pattern NOBODY = Pattern.compile("(里面|里头|现在|电梯里)*+(都)?没(有)?(老?人|小?孩|困).{0,6}|.{1,4}[不没]在里.?");

    /** 不同的 我说西门, 两回事. */
    private static final TextPattern NO_IN_OWN_WORDS = TextPattern.compile(
            "(?<![是要用])不(?:是|用|一样)(?:的|了|吧)?$|^(?:[嗯哦](?=不是|不用|不一样)|[嗯哦是](?=另|别|两))?(不(?!错|好意思|记得|想说|知道|太?清楚|太?确定|晓得|好说)|没(?!错|问题|听|注意|看清)|别|否|错|两回事|两码事|另外|另一|我说的是)");

    /** A resident who cannot tell gets a ticket of their own. Staff can merge two tickets, but would miss a lost report. */
    private static final TextPattern OWN_TICKET =
            TextPattern.compile("(?<!(?:不[用要必]|别)(?:再|给我)?)(?:单独|另外?|重新)(?:给我)?[报登开]|(?:哪|怎么|咋|不)知道[他她]");

    /** The resident is content that the problem is known: 哦有人报了啊那行. The whole text must say nothing else. */
    private static final Pattern CONTENT = Pattern.compile(
            "[哦噢嗯啊]{0,3}(?:(?:原来|已经|有人|邻居|别人){0,3}报过?了[啊呀]?)?(?:那就?|就)(?:行|好|成|可以|等着?|放心)[了吧啊]{0,2}(?:谢谢)?");

    /** 嗯 是同一个灯, 就是那几盏. */
    private static final TextPattern YES_IN_OWN_WORDS = TextPattern.compile(
            "^(?!.*(?:吗|(?<!嗯)哪|多久|多少))(嗯|当然|没问题|对(?!不(?![用要必])|[面门了])|是(?!不)|就是|没错|不错|好(?!像)|可以|行(?!不)|愿意|要(?!不)|一样|一回事|同一|应该是|同意|[中得]$)");

    private static final Pattern SHORT_REPLY =
            Pattern.compile("(?:不?(?:好|行|可以|要|用|是|对|能)|不|ok|嗯|没问题|没有|算|取消){1,3}[的啊呀吧了嘞]?");

    /** A word that is said up to four times, with an 嗯 before it or a particle of a dialect after it: 对对对, 不用不用, 嗯是的, 是嘞. */
    private static final TextPattern STRESSED = TextPattern.compile("嗯?(.{1,3}?)\\1{0,3}[嘞滴哩噻]?");

    /** Reads a text that says yes or no, and at most some polite words beside. */
    public static YesNo of(String said) {
        String text = Fillers.strip(said);
        String plain = AnswerPatterns.normalize(text);
        List<String> forms = List.of(plain, AnswerPatterns.withoutParticles(text), unstressed(plain));
        if (forms.stream().anyMatch(YES_WORDS::contains)
                || YES_AND_MORE.matcher(plain).matches()) {
            return YES;
        }
        boolean no = forms.stream().anyMatch(NO_WORDS::contains)
                || NO_AND_MORE.matcher(plain).matches();
        return no && !AnswerPatterns.isUnknown(plain) ? NO : OTHER;
    }

    public static boolean isYes(String text) {
        return of(text) == YES;
    }

    public static boolean isNo(String text) {
        return of(text) == NO;
    }

    private static String unstressed(String plain) {
        Matcher stressed = STRESSED.matcher(plain);
        return stressed.matches() ? stressed.group(1) : plain;
    }

    /** Reads the answer to a script's question, which may be an option's number or in the resident's own words. */
    public static YesNo inOwnWords(String text) {
        YesNo answer = byFirstWords(text);
        // 不一定 and "no idea" only begin like a no.
        return answer == NO && AnswerPatterns.isUnsure(text) ? OTHER : answer;
    }

    private static YesNo byFirstWords(String text) {
        String plain = AnswerPatterns.normalize(text);
        String spoken = AnswerPatterns.normalize(Fillers.strip(text));
        YesNo present = ofPresence(spoken);
        YesNo bare = present.isAnswer() ? present : of(text);
        if (bare.isAnswer()) {
            return bare;
        }
        if (EnglishText.isIn(text)) {
            // "ok, but mine is another one" is no yes.
            YesNo first = of(EnglishText.of(text).words().get(0));
            return first == YES && EnglishText.of(text).hasAny(List.of("but", "not", "different")) ? OTHER : first;
        }
        int number = AnswerPatterns.ordinal(text);
        boolean beginsWithNo = isNo(Clauses.of(Fillers.strip(text)).get(0));
        if (number == 2 || beginsWithNo || NO_IN_OWN_WORDS.occursIn(plain)) {
            return NO;
        }
        return number == 1 || YES_IN_OWN_WORDS.occursIn(plain) || YES_IN_OWN_WORDS.occursIn(spoken) ? YES : OTHER;
    }

    /** Reads whether a neighbour has reported the same problem. 没人被困 does not answer that. */
    public static YesNo toJoining(String text) {
        String plain = AnswerPatterns.normalize(text);
        if (CONTENT.matcher(plain).matches() || plain.equals("一起关注")) {
            return YES;
        }
        if (ofPresence(AnswerPatterns.normalize(Fillers.strip(text))).isAnswer()) {
            return OTHER;
        }
        return OWN_TICKET.occursIn(plain) ? NO : byFirstWords(text);
    }

    private static YesNo ofPresence(String plain) {
        if (NOBODY.matcher(plain).matches()) {
            return NO;
        }
        return SOMEBODY.matcher(plain).matches() ? YES : OTHER;
    }

    /**
     * Reads the answer to a confirmation. Only the words that the notices list are a yes.
     *
     * @param list names the confirmation's own words, which count beside {@code yes-words}
     */
    public static YesNo toConfirmation(String said, String list, NotificationTexts texts) {
        String text = Fillers.strip(said);
        List<String> clauses = Clauses.itemized(text);
        Predicate<String> exact = clause -> texts.isListed("yes", clause) || texts.isListed(list, clause);
        if (clauses.stream().allMatch(exact) || endsWithOwnWord(text, list, texts)) {
            return YES;
        }
        if (clauses.stream().allMatch(clause -> of(clause) == NO)) {
            return NO;
        }
        return clauses.stream().allMatch(exact.or(clause -> of(clause) == YES)) ? UNCLEAR : OTHER;
    }

    /** The confirmation's own word stays exact after any kind of yes: 嗯 撤了吧, 是的解决了. */
    private static boolean endsWithOwnWord(String text, String list, NotificationTexts texts) {
        String words = AnswerPatterns.normalize(text);
        return !AnswerPatterns.hasQuestionMark(text)
                && texts.listed(list)
                        .filter(own -> own.length() > 1 && words.endsWith(own))
                        .map(own -> words.substring(0, words.length() - own.length()))
                        .anyMatch(before -> of(before) == YES || texts.isListed("yes", before));
    }

    /** Reads whether somebody is in danger. Only the listed words deny it; 不用 and 不行 do not. */
    public static YesNo toDanger(String said, NotificationTexts texts) {
        String text = Fillers.strip(said);
        List<String> clauses = Clauses.itemized(text);
        if (clauses.stream().allMatch(clause -> texts.isListed("no-danger", clause))) {
            return NO;
        }
        Predicate<String> exact = clause -> texts.isListed("yes", clause) || texts.isListed("danger", clause);
        // Help must not wait for a tidy answer: 是的快来.
        if (exact.test(clauses.get(0)) || beginsWithYes(text, texts)) {
            return YES;
        }
        return clauses.stream().allMatch(exact.or(clause -> of(clause).isAnswer())) ? UNCLEAR : OTHER;
    }

    /** A single character also begins other words: 是不是, 对门. */
    private static boolean beginsWithYes(String text, NotificationTexts texts) {
        if (EnglishText.isIn(text)) {
            // Without its spaces, "yesterday" would begin with a yes.
            return texts.isListed("yes", EnglishText.of(text).words().get(0));
        }
        return Stream.concat(texts.listed("yes"), texts.listed("danger"))
                .anyMatch(word ->
                        word.length() > 1 && AnswerPatterns.normalize(text).startsWith(word));
    }

    /**
     * Returns whether a clause is one of the listed denials of danger: 没有，是在烧烤. A stammer is none, and neither is a denial that
     * another clause takes back: 没，没法呼吸; 不是，有人在楼上.
     */
    public static boolean hasDenialOfDanger(String text, NotificationTexts texts) {
        List<String> clauses = Clauses.itemized(text);
        return !affirmsDanger(text, texts)
                && IntStream.range(0, clauses.size())
                        .filter(at ->
                                at + 1 == clauses.size() || !clauses.get(at + 1).startsWith(clauses.get(at)))
                        .anyMatch(at -> texts.isListed("no-danger", clauses.get(at)));
    }

    /** Returns whether a clause says that there is danger, or that somebody is in it: 嗯，有; 里头有个老太太. */
    public static boolean affirmsDanger(String text, NotificationTexts texts) {
        return Clauses.itemized(text).stream()
                .anyMatch(clause ->
                        texts.isListed("danger", clause) || ofPresence(AnswerPatterns.normalize(clause)) == YES);
    }

    /** Returns whether normalized words could answer any question, because they do not say what they accept or refuse: 好的, 算了. */
    public static boolean fitsAnyQuestion(String plain) {
        return SHORT_REPLY.matcher(plain).matches();
    }

    /** Returns whether it is a yes or a no. */
    public boolean isAnswer() {
        return this == YES || this == NO;
    }
}
