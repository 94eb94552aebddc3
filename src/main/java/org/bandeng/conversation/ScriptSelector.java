package org.bandeng.conversation;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Script;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.Intent;
import org.bandeng.nlu.PersonalData;
import org.bandeng.nlu.Prediction;

/**
 * Selects the script for a message. A report gets the most probable script, and the resident is never asked for a category.
 * Staff correct mistakes, and the classifier learns from them.
 *
 * @param opinion the fallback classifier's category; empty if there is none
 */
public record ScriptSelector(DialogRelease release, String opinion) {

    /** The minimum probability for accepting an intent, such as a request for progress. */
    private static final double PROBABLE = 0.5;

    /** A handover needs a higher probability, because the resident then gets no answer until staff have time. */
    private static final double QUITE_PROBABLE = 0.65;

    /** Matches an address and its usual filler words. Any further text indicates a report. */
    private static final Pattern ADDRESS_FILLERS = Pattern.compile(
            "(?:[0-9零〇幺一二三四五六七八九十]{1,3}+(?:号楼|栋|幢|座|单元|门|室|号)?+)++|以前|现在|刚刚|刚|地址|住址|门牌|登记|新家|家里|搬家|搬|到|去|来|住|在|我们|我|你们|你|她|他|的|了|啦|换|改|成|为|把|帮|给|是|记|一下|下|家|从|要|不|再|以后|麻烦|请|啊|哈|跟|说|声");

    /** Matches a number that is no part of an address: 家里才15度. */
    private static final Pattern MEASUREMENT = Pattern.compile("[0-9一二两三四五六七八九十](?:[多几]?度|℃|天|个?小时|分贝)");

    /** Matches texts that only announce a question, such as 想问下充电的事. */
    private static final Pattern SUBJECT_ALONE = Pattern.compile(
            "(?:你好|您好)?[，,\\s]*我?[想要]?(?:问|咨询|打听|了解)(?:一?下|个)?.{0,6}(?:的?事|的?问题|的?情况)儿?[。.!！~]?|我?[想要]?请?(?:问问?|打听)(?:一?下)?[。.!！~]?");

    /** Matches a text that only says who writes or for whom: 我是6号楼的王秀兰，今年78了. */
    private static final Pattern INTRODUCTION = Pattern.compile(
            "(?:[你您]好[，,\\s]?)?(?:我[是叫](?:[0-9一二三四五六七八九十号楼栋幢单元室-]{2,14}的?)?(?<name>\\p{IsHan}{2,3})(?:[，,\\s]我?(?:今年)?[0-9六七八九十多]{2,4}岁?了?)?"
                    + "|我?是?[帮替]我?(?:妈妈?|爸爸?|婆婆|公公|爷爷|奶奶|姥[姥爷]|外[公婆]|老人|邻居|朋友|儿子|女儿|闺女)(?:报|反映|问)(?:个修|修|一?下|个事|的)?)[啊。！!]?");

    private static final Pattern POLITE =
            Pattern.compile("(?:谢谢|多谢|感谢|谢了|谢啦|辛苦|麻烦|劳驾|师傅|你们|您们|大家|领导|物业|社区|您|你|哈|啊|[，,。.！!、\\s])++");

    private static final int SHORT = 14;
    private static final int MIN_CONTENT_LETTERS = 2;
    private static final int MORE = 4;

    /** Matches filler words in reports. 坏了好几天了也没人来 says that something is wrong, but not what. */
    private static final Pattern REPORT_FILLERS = Pattern.compile(
            "(?:好几天|好多天|[几两三]天|好久|多久|一直|老是|总是|到底|怎么回事|怎么办|怎么|没法待|没法住|受不了|问题|情况|东西|家里|这里|那里|这个|那个|我们|你们|他们|"
                    + "师傅|派|看一下|看看|一下|处理|解决|反映|报修|帮忙|麻烦|严重|糟糕|着急|没有|没人|可以|需要|想要|您好|你好|能不能|不能用|用不了|不好使|出了?|坏|修|弄|搞|管|来|快|急|烦|"
                    + "我|你|您|他|她|它|这|那|家|人|事|个|件|点|天|又|还|也|都|就|太|真|很|好|是|有|没|不|行|能|要|想|说|跟|请|帮|给|把|被|在|去|到|过|了|的|得|着|呢|吗|吧|啊|呀|啦|嘛|哎|唉)++");

    /** A question needs this probability if it could also be a repair request. */
    private static final double CLEAR = 0.8;

    private static final double CERTAIN = 0.93;

    /** Matches questions that really request action: 不是规定周末不能施工吗, 猫的问题归你们不. */
    private static final Pattern RHETORICAL = Pattern.compile("(?<!是)不是.{2,20}[吗嘛么]|难道|凭什么|归不?归?你们|管不管|没人管");

    /** Matches a complaint about a report that the bot has not seen: 上周报的漏水怎么还没人来. */
    private static final Pattern NOBODY_CAME = Pattern.compile("[怎咋]么?还(?:没|不)有?人?[来修管]");

    /** Matches questions about the bot's own question. They are no requests to the office. */
    private static final Pattern ABOUT_OUR_QUESTION = Pattern.compile(
            "你?们?(?:[问要]这[个些]?(?:干|做|有)(?:嘛|吗|啥|什么)用?|(?:为什么|为啥|干嘛)要?(?:问.{0,4}|地址|知道.{0,4})|这?是?(?:什么|啥)意思|怎么[填说写选])[啊呀呢？?。]{0,3}");

    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final Pattern MOVED = Pattern.compile("搬|住|地址|门牌|新家");
    private static final Pattern CLAUSE = Pattern.compile("[，,。！!？?；;\\s]+");

    /** A text with fewer letters says too little to dispatch anybody. */
    private static final int MIN_INFORMATIVE_LETTERS = 4;

    /** A text that fits no script needs this many letters to go to the catch-all script without a clarifying question. */
    private static final int MIN_CATCH_ALL_LETTERS = 8;

    /** A less probable script is no better than the catch-all script. */
    private static final double POSSIBLE = 0.2;

    /** Returns the script's name; empty if none fits. */
    String select(String words, Analysis analysis, Prediction<Intent> intent, boolean inDialog) {
        if (inDialog
                && (AnswerPatterns.isRefusal(words)
                        || ABOUT_OUR_QUESTION.matcher(words).matches())) {
            return "";
        }
        if (!inDialog && isIntroduction(words)) {
            return "";
        }
        Optional<Script> category = byKeyword(words)
                .filter(Script::asksForPlace)
                .or(() -> analysis.sureCategory().flatMap(release.scripts()::named));
        boolean isReport = category.filter(Script::opensTicket).isPresent();
        if (category.isPresent() && !isReport && analysis.stage() == Analysis.Stage.VERBATIM) {
            return category.get().name();
        }
        Optional<Script> wanted = intent.probability() < requiredProbability(intent.kind(), words)
                        && !(inDialog && ReplyIntent.callsOff(words, intent))
                ? Optional.empty()
                : event(intent, words, inDialog)
                        .filter(event -> !event.equals("address")
                                || isJustAddress(words)
                                || intent.probability() >= CERTAIN
                                        && analysis.place().named()
                                        && reportsNothing(words))
                        .flatMap(release.scripts()::forEvent);
        if (wanted.isPresent()) {
            return wanted.get().name();
        }
        boolean asks = intent.kind() == Intent.QUESTION
                && !SUBJECT_ALONE.matcher(words.strip()).matches()
                && !(isReport && NOBODY_CAME.matcher(words).find())
                && ((!isReport || words.contains("电话") && !AnswerPatterns.describesProblem(words))
                                && !RHETORICAL.matcher(words).find()
                        || intent.probability() >= CLEAR)
                && (letters(words) >= MIN_INFORMATIVE_LETTERS || intent.probability() >= PROBABLE);
        Optional<Script> own = ownScript(words, analysis)
                .filter(script -> script.asksForPlace()
                        || !(intent.kind() == Intent.REPORT
                                && category.filter(Script::asksForPlace)
                                        .filter(sure -> !sure.head().about().isEmpty())
                                        .isPresent()))
                .filter(script -> !(asks
                        && script.opensTicket()
                        && (script.asksForPlace() && !AnswerPatterns.describesProblem(words)
                                || release.understanding()
                                        .findFaqEntry(words)
                                        .filter(entry -> script.isNamedIn(
                                                entry.questions().toString()))
                                        .isPresent())));
        if (own.isPresent() && !inDialog) {
            return own.get().name();
        }
        // 3号楼门口扔了个旧床垫 does not ask where old furniture goes.
        boolean reports = intent.kind() == Intent.REPORT && analysis.place().named();
        if (asks
                || !reports
                        && category.isEmpty()
                        && release.understanding().findFaqEntry(words).isPresent()) {
            return release.faqScript().map(Script::name).orElse("");
        }
        if (!inDialog
                && (!describesProblem(words)
                        || SUBJECT_ALONE.matcher(words.strip()).matches())) {
            return "";
        }
        // Inside a dialog, only a certain report with its own place may have an uncertain category.
        boolean anything = (!inDialog || reports && intent.probability() >= CERTAIN) && isInformative(words, intent);
        return category.filter(script -> !inDialog || intent.kind() == Intent.REPORT)
                .or(() -> release.scripts().named(opinion))
                .or(() -> anything ? best(analysis, letters(words) >= MIN_CATCH_ALL_LETTERS) : Optional.empty())
                .map(Script::name)
                .orElse("");
    }

    /**
     * Finds an office's script with few examples by its keyword. Reports of something broken go only to scripts that ask for a
     * place.
     */
    private Optional<Script> ownScript(String words, Analysis analysis) {
        List<String> likely =
                analysis.guesses().stream().map(Analysis.Guess::category).toList();
        return release.scripts().all().stream()
                .filter(script -> script.hasFewExamples()
                        && script.isNamedIn(words)
                        && (script.opensTicket() && script.asksForPlace() || !AnswerPatterns.describesProblem(words)))
                .min(Comparator.comparingInt(
                        script -> Math.floorMod(likely.indexOf(script.name()), likely.size() + 1)));
    }

    /**
     * Returns the probability that an intent needs. Many long reports end with 你找个师傅来, which does not ask for a chat with
     * staff.
     */
    private double requiredProbability(Intent intent, String words) {
        if (intent != Intent.PERSON) {
            return PROBABLE;
        }
        return letters(words) > SHORT || isProbablyReport(words) ? CLEAR : QUITE_PROBABLE;
    }

    /**
     * Finds the only report script whose long keyword (晾衣架) is in the text. A new script is thus found although others have
     * more examples.
     */
    private Optional<Script> byKeyword(String words) {
        List<Script> named = release.scripts().ticketScripts().stream()
                .filter(script -> script.isNamedIn(words))
                .toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    /** 我是3号楼的没水了 has the same form, but names no person. */
    private static boolean isIntroduction(String words) {
        Matcher introduction = INTRODUCTION.matcher(words);
        return introduction.matches()
                && (introduction.group("name") == null
                        || !PersonalData.remove("我叫" + introduction.group("name"))
                                .contains(introduction.group("name")));
    }

    /** Returns whether a text only says thanks. 师傅辛苦 路灯不亮 also reports something. */
    private boolean isJustThanks(String words) {
        String rest = POLITE.matcher(words).replaceAll("");
        return letters(rest) < MIN_CONTENT_LETTERS
                || letters(words) <= SHORT
                        && release.understanding()
                                        .intent(rest, EnumSet.allOf(Intent.class))
                                        .kind()
                                != Intent.REPORT
                        && !isProbablyReport(rest);
    }

    private boolean isProbablyReport(String words) {
        return release.understanding().categories(words).stream()
                .limit(1)
                .anyMatch(guess -> guess.probability() >= PROBABLE && opensTicket(guess));
    }

    private boolean opensTicket(Analysis.Guess guess) {
        return release.scripts()
                .named(guess.category())
                .filter(Script::opensTicket)
                .isPresent();
    }

    private Optional<String> event(Prediction<Intent> intent, String words, boolean inDialog) {
        return Optional.ofNullable(
                switch (intent.kind()) {
                    case PERSON -> "person";
                    case PROGRESS -> "progress";
                    // 就我们家上头 answers the open question.
                    case ADDRESS -> inDialog && !MOVED.matcher(words).find() ? null : "address";
                    // Somebody who cannot name the place still wants the repair.
                    case CANCEL ->
                        ReplyIntent.isStillWanted(words)
                                        || inDialog
                                                && AnswerPatterns.isUnknown(words)
                                                && !ReplyIntent.callsOff(words, intent)
                                                && !words.contains("算了")
                                ? null
                                : "cancel";
                    case THANKS -> inDialog || !isJustThanks(words) ? null : "thanks";
                    // A problem that is fixed before it is registered needs no ticket.
                    case DONE ->
                        inDialog
                                        && (intent.probability() >= CLEAR && ReplyIntent.isSolved(words)
                                                || ReplyIntent.callsOff(words, intent))
                                ? "cancel"
                                : null;
                    default -> null;
                });
    }

    /** Returns whether a text only gives an address. 漏水 我住5号楼 also reports a leak. */
    public boolean isJustAddress(String words) {
        String letters = NO_LETTER.matcher(AnswerPatterns.normalize(words)).replaceAll("");
        String rest = ADDRESS_FILLERS.matcher(letters).replaceAll("");
        if (MEASUREMENT.matcher(letters).find()) {
            return false;
        }
        return rest.length() < MIN_CONTENT_LETTERS
                || rest.length() < MORE
                        && !isCertainReport(words)
                        && release.understanding().categories(rest).stream()
                                .limit(1)
                                .noneMatch(guess -> guess.isSure() && opensTicket(guess));
    }

    private boolean isCertainReport(String words) {
        Prediction<Intent> intent = release.understanding().intent(words, EnumSet.allOf(Intent.class));
        return intent.kind() == Intent.REPORT && intent.probability() >= CERTAIN;
    }

    /** 老房子卖了 gives the reason for a new address; 马桶堵了 beside an address is a report. */
    private boolean reportsNothing(String words) {
        return !AnswerPatterns.describesProblem(words)
                && !MEASUREMENT.matcher(words).find()
                && CLAUSE.splitAsStream(words).noneMatch(this::reports);
    }

    private boolean reports(String clause) {
        Prediction<Intent> intent = release.understanding().intent(clause, EnumSet.allOf(Intent.class));
        return intent.kind() == Intent.REPORT && intent.probability() >= PROBABLE
                || intent.kind() != Intent.ADDRESS && release.soundsLikeReport(clause);
    }

    /** Returns whether a text says what is wrong. */
    private static boolean describesProblem(String words) {
        String letters = NO_LETTER.matcher(AnswerPatterns.normalize(words)).replaceAll("");
        return letters.length() < MORE || !REPORT_FILLERS.matcher(letters).matches();
    }

    private static boolean isInformative(String words, Prediction<Intent> intent) {
        boolean smallTalk = intent.kind() == Intent.CHATTER || intent.kind() == Intent.THANKS;
        return !smallTalk && letters(words) >= MIN_INFORMATIVE_LETTERS;
    }

    private static long letters(String words) {
        return words.codePoints().filter(Character::isLetter).count();
    }

    /** Returns the most probable report script. Uses the catch-all script only if no other is probable enough. */
    private Optional<Script> best(Analysis analysis, boolean everythingElse) {
        return analysis.guesses().stream()
                .filter(guess -> guess.probability() >= POSSIBLE)
                .flatMap(guess -> release.scripts().named(guess.category()).stream())
                .filter(script -> script.opensTicket() && !script.head().about().isEmpty())
                .filter(script ->
                        !script.head().inPassing() || analysis.guesses().get(0).probability() >= PROBABLE)
                .findFirst()
                .or(() -> release.scripts().ticketScripts().stream()
                        .filter(script -> everythingElse
                                && script.head().about().isEmpty()
                                && !script.head().examples().isEmpty())
                        .findFirst());
    }
}
