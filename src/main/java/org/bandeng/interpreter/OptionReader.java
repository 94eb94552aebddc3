package org.bandeng.interpreter;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.chinese.ChineseNumerals;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.WholeNumbers;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.OpenQuestion.Recency;
import org.bandeng.notification.ChatQuestion;

/**
 * Reads which of a question's options a text names, by number or in the resident's own words. The option must account for every
 * character, so 充电桩坏了 is not a vote for 改成充电桩. Has no side effects.
 */
public record OptionReader(ChatQuestion question, Recency recency) {

    public OptionReader(OpenQuestion.OfFeature asked) {
        this(asked.question(), asked.recency());
    }

    /**
     * A matched answer.
     *
     * @param value the values of the options, with commas between them and a minus before a rejected one; empty if the text is meant as an answer but the option is unclear
     */
    public record Match(String value, String comment) {
        public static final Match UNCLEAR = new Match("", "");
    }

    private static final int LONGEST_ANSWER = 60;
    private static final Pattern BEFORE_REASON = Pattern.compile("(?<=同意|赞成|支持|反对)(?=因为|但是|不过)");

    private static final Pattern NUMBER = Pattern.compile("(?:方案|选项|第){0,2}([1-9一二三四五六七八九])[个项号条种]?(?:方案|选项)?");
    private static final Pattern PICKED = Pattern.compile("(?<![不别没])(?:选|投|改成)(?!一[个票下]|[0-9]{2})" + NUMBER);
    private static final Pattern ADDRESS_GOES_ON = Pattern.compile("[0-9号栋幢楼层室点]|单元");
    private static final Pattern STANCE = Pattern.compile("同意|赞成|赞同|支持|反对");
    private static final Pattern AGREES = Pattern.compile("没有?(?:啥|什么)?意见|不反对|没有?异议");
    private static final Pattern NEGATION = Pattern.compile("[不别没甭]|反对");
    private static final Pattern NEGATIVE_OPTION = Pattern.compile("^(?:这次|暂时?|[先都还我也])?(?:[不别没]|反对)|不了$");
    private static final Pattern FILLER = Pattern.compile(
            "给我?(?:[爸妈]|老伴)报?个?|有空|有时间|换到|给我报个名|弄个|加上|再加个?|能来|把|换成|我来|^是|我们?家?|俺们?家?|咱们?|觉得|认为|还是|那就|^那|(?<=[量理磨剪测])一?[个下]|(?<=午)去|[和跟]老伴|两个人|当然|肯定|坚决|完全|非常|举双手|双手|比较|最好|挺好|建议|希望|应该|愿意|可以|方案|合适|方便|一票|改成|改为|改选|改投|选择|投给|[这那]个|报名|参加|预约|[装放建设安]在|谢谢|[票选投报要想就也都很早该好行在用的了吧啊呀哈呗嘛哦啦嗯]");
    private static final Pattern CHOOSES = Pattern.compile("^(?:我?[选就]|还是)|(?:吧|可以|有空)$");
    private static final Pattern CONDITION = Pattern.compile("如果|要是|只要|的话|除非|说|可以");
    private static final Pattern ALL = Pattern.compile("其[他它余]|别的|剩下|[两二三四五六七八九2-9][个项条样件](?=都|全)|全部|所有|全");
    private static final Pattern WEEKDAYS =
            Pattern.compile("(?:周|星期|礼拜)[一二三四五六日天](?:[、和 ]?(?:周|星期|礼拜)?[一二三四五六日天](?![点般直定起]))++");

    private static final Pattern VERDICT = Pattern.compile("(?:不太?)?(?:同意|赞成|赞同|支持|需?要|可以|行|选)|反对|不用|算了|没必要|免了");

    /** Returns the number of the only option that a text names; 0 if there is none. */
    public int optionOf(String words) {
        return matchSingle(normalize(words)).map(Integer::parseInt).orElse(0);
    }

    /** Returns whether a text shares a two-character word with a question's options or subject. */
    public boolean isMentionedIn(String text) {
        String words = withoutGeneralWords(text);
        String asked = question.context()
                + question.options().stream().map(ChatQuestion.Option::caption).toList();
        return !question.context().isEmpty()
                && ((has(STANCE, words) && takesStance())
                        || IntStream.range(1, words.length())
                                .mapToObj(i -> words.substring(i - 1, i + 1))
                                .anyMatch(pair -> !pair.contains(" ") && asked.contains(pair)));
    }

    static String withoutGeneralWords(String text) {
        return normalize(text).replaceAll("小区|社区|是否|什么|怎么|我们|[0-9]+号?楼?", " ");
    }

    /** Returns the value of the option that longer words pick by its number: 停车那个我选1. */
    Optional<String> pickedIn(String text) {
        return PICKED.matcher(text).results().reduce((first, last) -> last).flatMap(found -> byNumber(found.group(1)));
    }

    static boolean hasStance(String text) {
        return has(STANCE, text);
    }

    static boolean negates(String text) {
        return has(NEGATION, text);
    }

    /** Returns whether a text names options by their numbers alone: 我选第二个, 1和3. */
    static boolean hasOnlyNumbers(String text) {
        String words = core(normalize(text));
        return has(NUMBER, words) && NUMBER.matcher(words).replaceAll("").matches("[和跟与只]*");
    }

    /** Whether 同意 or 反对 is among the options. */
    public boolean takesStance() {
        return question.options().stream().anyMatch(option -> has(STANCE, option.caption()));
    }

    /** Returns whether a text is just the number or a wording of an option, apart from polite words. */
    public boolean isExactly(String value, String text) {
        String words = normalize(text).replaceAll("^(?:好的?)?(?:我们?)?也?|谢谢$", "");
        return words.equals(value)
                || question.options().stream()
                        .filter(option -> option.value().equals(value))
                        .flatMap(option -> option.wordings().stream())
                        .map(OptionReader::normalize)
                        .anyMatch(each -> each.equals(words) || each.equals(normalize(text)));
    }

    /** Returns empty if the text names no option and is no bare attempt to. */
    public Optional<Match> match(String text) {
        if (question.options().isEmpty() && question.type() != ChatQuestion.Type.RATING) {
            return Optional.empty();
        }
        if (question.type() == ChatQuestion.Type.RATING) {
            return RatingParser.parse(text).stream()
                    .filter(score -> recency != Recency.EARLIER
                            && (recency == Recency.ADJACENT || text.matches("(?s).*[\\p{Nd}分星意].*")))
                    .mapToObj(score -> new Match(String.valueOf(score), RatingParser.remark(text)))
                    .findFirst();
        }
        if (recency == Recency.ADJACENT && !question.context().isEmpty() && !QuestionForms.isQuestion(text)) {
            if (question.followUp() && text.matches(".{0,4}(?:取消|撤回)[吧了]?(?:[,，].*)?")) {
                return Optional.of(new Match("0", ""));
            }
            if (anyOptionCovers("捐") && !has(NEGATION, text) && text.matches(".*(?:捐|[0-9一两三四五六七八九十几有]件(?!事)).*")) {
                return Optional.of(new Match("1", text));
            }
        }
        return valueOf(text)
                .map(value -> new Match(value, ""))
                .or(() -> withComment(text))
                .or(() -> Optional.of(new Match("", "")).filter(unclear -> isAttempt(normalize(text))));
    }
    /** Matches an answer with a comment, such as 不同意，晚上太吵 or 晚上太黑了，同意装. */
    private Optional<Match> withComment(String text) {
        List<MatchResult> pauses = Stream.concat(
                        Clauses.gaps(text), BEFORE_REASON.matcher(text).results())
                .sorted(Comparator.comparingInt(MatchResult::start))
                .limit(8)
                .toList();
        for (int i = pauses.size() - 1; i >= 0; i--) {
            String before = text.substring(0, pauses.get(i).start());
            String after = text.substring(pauses.get(i).end());
            Optional<Match> match = commented(before, after)
                    .or(() -> commented(after, before)
                            .filter(found -> has(STANCE, after) || (has(CHOOSES, after) && !has(CONDITION, before))));
            if (match.isPresent()) {
                return match;
            }
        }
        return Optional.empty();
    }

    private Optional<Match> commented(String answer, String comment) {
        // 南门 路灯坏了 and 1 号楼漏水 are reports. In 同意，但是反对收费 the comment may reverse the answer.
        boolean phrase = uniqueOption(option ->
                        option.wordings().size() > 1 && option.wordings().contains(answer))
                .isPresent();
        boolean report = !has(STANCE, answer) && !phrase && isReport(answer, comment);
        boolean goesOn = question.type() == ChatQuestion.Type.MULTIPLE_CHOICE && has(NEGATION, comment);
        return ((report || goesOn) && !comment.matches("(?:另外|对了|顺便).*"))
                        || has(STANCE, comment)
                        || YesNo.fitsAnyQuestion(normalize(answer))
                ? Optional.empty()
                : valueOf(answer).map(value -> new Match(value, comment.matches("那?[行好][的吧]?") ? "" : comment));
    }

    private boolean isReport(String answer, String comment) {
        boolean bareNumber = recency == Recency.ADJACENT && answer.matches("[1-9]") && !question.followUp();
        return (AnswerPatterns.describesProblem(comment) && !answer.matches("我?选.+") && !bareNumber)
                || (ADDRESS_GOES_ON.matcher(comment).lookingAt()
                        && NUMBER.matcher(answer).matches());
    }

    private boolean isAttempt(String words) {
        return !question.followUp()
                && recency != Recency.EARLIER
                && !QuestionForms.isQuestion(words)
                && !AnswerPatterns.describesProblem(words)
                && (NUMBER.matcher(words).matches()
                        || (has(STANCE, words) && words.length() <= 4)
                        || (recency == Recency.ADJACENT && YesNo.fitsAnyQuestion(words)));
    }

    private Optional<String> valueOf(String text) {
        String words = normalize(text);
        if (words.isEmpty()
                || words.length() > LONGEST_ANSWER
                || QuestionForms.isQuestion(text)
                || (YesNo.fitsAnyQuestion(words) && recency != Recency.ADJACENT)) {
            return Optional.empty();
        }
        Optional<String> exact = uniqueOption(option ->
                option.wordings().stream().anyMatch(each -> normalize(each).equals(words)));
        if (AnswerPatterns.isUnsure(text)) {
            return exact.filter(value -> recency != Recency.EARLIER);
        }
        if (recency == Recency.EARLIER) {
            return exact.filter(value -> words.length() > 3)
                    .or(() -> inOwnWords(words)
                            .filter(value -> has(STANCE, words) && !core(words).isEmpty()));
        }
        if (question.followUp() && YesNo.fitsAnyQuestion(words)) {
            return exact;
        }
        // The value 0 chooses nothing.
        return exact.or(() -> Optional.of("0")
                        .filter(none ->
                                question.context().length() > 0 && core(words).equals("弃权")))
                .or(() -> question.type() == ChatQuestion.Type.MULTIPLE_CHOICE
                        ? matchMultiple(text)
                        : matchSingle(words));
    }

    private Optional<String> matchSingle(String words) {
        Matcher number = NUMBER.matcher(core(words));
        return number.matches() && !has(NEGATION, words) ? byNumber(number.group(1)) : inOwnWords(words);
    }

    private Optional<String> byNumber(String digit) {
        // A topic's lone option is shown without a number, so a digit is meant for its poll.
        if (question.isAboutTopic() && question.options().size() == 1) {
            return Optional.empty();
        }
        int index = ChineseNumerals.parse(digit) - 1;
        return question.options().stream().skip(index).findFirst().map(ChatQuestion.Option::value);
    }

    private Optional<String> inOwnWords(String words) {
        long negations = NEGATION.matcher(words).results().count();
        String core = core(words);
        Predicate<ChatQuestion.Option> sameSide = option ->
                negations == (isNegative(option) ? 1 : 0) && !option.caption().matches("弃权|无所谓|都行");
        boolean yesOrNo = question.options().stream().anyMatch(OptionReader::isNegative);
        if (core.isEmpty()) {
            return yesOrNo && isDecided(words) ? uniqueOption(sameSide) : Optional.empty();
        }
        if (core.length() == 1 && !has(STANCE, words) && recency != Recency.ADJACENT) {
            return Optional.empty();
        }
        return uniqueOption(sameSide.and(option -> option.wordings().stream()
                        .limit(core.length() == 1 ? 1 : Long.MAX_VALUE)
                        .anyMatch(each -> covers(each, core))))
                .or(() -> uniqueOption(sameSide.and(option ->
                        yesOrNo && has(STANCE, words) && covers(option.caption() + question.context(), core))));
    }

    /** 好的 may only say that the message has arrived. */
    private boolean isDecided(String words) {
        return has(STANCE, words)
                || (words.matches(".*(?:报名|参加).*") && anyOptionCovers("报名参加"))
                || (recency == Recency.ADJACENT && words.matches(".*(?:可以|行|愿意|要|不).*"));
    }

    private boolean anyOptionCovers(String words) {
        return question.options().stream().anyMatch(option -> covers(String.join("", option.wordings()), words));
    }
    /** Matches a multiple-choice answer: 1、2、4; 都同意; 除了补绿都赞成; 3反对，其他同意. */
    private Optional<String> matchMultiple(String text) {
        String narrow = AGREES.matcher(withWeekdaysApart(Normalizer.normalize(text, Normalizer.Form.NFKC)))
                .replaceAll("同意")
                .replace("去掉", "不要");
        Matcher except = Pattern.compile("除了(.+?)(?:以?外)?[, ]?((?:其|别的|都).*)").matcher(narrow);
        String clauses = except.matches()
                ? except.group(1)
                        + (has(VERDICT, except.group(1))
                                ? ","
                                : has(NEGATION, except.group(2).replace("别的", "")) ? "同意," : "反对,")
                        + except.group(2)
                : narrow;
        Map<String, Boolean> verdicts = new TreeMap<>();
        for (String clause : splitAtVerdicts(clauses)) {
            String named = ALL.matcher(clause).replaceAll("");
            boolean approves = !has(NEGATION, named) && !named.matches(".*[算免]了.*");
            List<String> items = Stream.of(VERDICT.matcher(named)
                            .replaceAll("")
                            .split("[、,和跟与只 ]|还有|(?<=[1-9一二三四五六七八九个项])(?=[1-9一二三四五六七八九第])(?![0-9]++[号栋幢楼层室点])"))
                    .map(OptionReader::normalize)
                    .filter(item -> !core(item).isEmpty())
                    .toList();
            List<String> values =
                    items.stream().flatMap(item -> matchSingle(item).stream()).toList();
            if (values.size() < items.size() || (items.isEmpty() && !has(VERDICT, clause))) {
                return Optional.empty();
            }
            values.forEach(value -> verdicts.put(value, approves));
            if (items.isEmpty() || clause.contains("只")) {
                question.options().forEach(option -> verdicts.putIfAbsent(option.value(), items.isEmpty() == approves));
            }
        }
        return Optional.of(verdicts.entrySet().stream()
                        .map(each -> (each.getValue() ? "" : "-") + each.getKey())
                        .collect(Collectors.joining(",")))
                .filter(value -> !value.isEmpty());
    }
    /** In 周一三五 the numerals are days, and no positions in the list. */
    private static String withWeekdaysApart(String text) {
        return WEEKDAYS.matcher(text)
                .replaceAll(days -> days.group()
                        .replaceAll("[^一二三四五六日天]", "")
                        .chars()
                        .mapToObj(day -> "周" + (char) day)
                        .collect(Collectors.joining("、")));
    }

    /** Splits where a verdict ends, or where it begins if the resident puts verdicts first. */
    private static List<String> splitAtVerdicts(String text) {
        return Stream.of(text.split("(?<![1-9]),|,(?![1-9])|[;。!]"))
                .flatMap(part -> {
                    Matcher verdict = VERDICT.matcher(part);
                    boolean leading =
                            verdict.find() && part.substring(0, verdict.start()).matches("[我们家只就 ]*");
                    // In 门禁不用换 the verdict stands inside its option.
                    if (VERDICT.matcher(part).results().count() == 1 && !leading) {
                        return Stream.of(part);
                    }
                    return Stream.of(verdict.replaceAll(leading ? "\n$0" : "$0\n")
                            .replace("只\n", "只")
                            .split("\n"));
                })
                .filter(clause ->
                        has(VERDICT, clause) || !core(normalize(clause)).isEmpty())
                .toList();
    }

    private Optional<String> uniqueOption(Predicate<ChatQuestion.Option> fits) {
        List<ChatQuestion.Option> found =
                question.options().stream().filter(fits).toList();
        return found.size() == 1 ? Optional.of(found.get(0).value()) : Optional.empty();
    }

    static boolean isNegative(ChatQuestion.Option option) {
        return has(NEGATIVE_OPTION, option.caption());
    }

    private static boolean covers(String text, String words) {
        String plain = WholeNumbers.condense(normalize(text));
        return WholeNumbers.condense(words).chars().allMatch(sign -> plain.indexOf(sign) >= 0);
    }
    /** Returns the subject of a text, without stance, filler and negation words. */
    static String core(String words) {
        return NEGATION.matcher(
                        FILLER.matcher(STANCE.matcher(words).replaceAll("")).replaceAll(""))
                .replaceAll("");
    }

    private static String normalize(String text) {
        return AGREES.matcher(AnswerPatterns.normalize(WholeNumbers.withSignsSpelledOut(text)))
                .replaceAll("同意")
                .replace("去掉", "不要")
                .replace("星期", "周")
                .replace("礼拜", "周")
                .replace("周天", "周日");
    }

    private static boolean has(Pattern pattern, String words) {
        return pattern.matcher(words).find();
    }
}
