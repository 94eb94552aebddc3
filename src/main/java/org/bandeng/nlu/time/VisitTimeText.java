package org.bandeng.nlu.time;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Clauses;
import org.bandeng.nlu.ChineseNumbers;

/** Prepares spoken words about a visit for {@link TimeReader}. */
final class VisitTimeText {

    /** Regional and spoken words, each with what replaces it. */
    private static final List<Map.Entry<Pattern, String>> STANDARD = List.of(
            standard("(?<=[今明后])[儿个]个?|(?<=明)朝", "天"),
            standard("听日", "明天"),
            standard("听朝", "明早"),
            standard("前半?晌|头[午晌]|上昼|上半天", "上午"),
            standard("后半?晌儿?|[下过]晌|[下晏]昼|下半天", "下午"),
            standard("晌午头?儿?", "中午"),
            standard("[擦傍]黑儿?|下晚儿|挨晚|晚边子?", "傍晚"),
            standard("(?<![周期拜])一早儿?", "早上"),
            standard("(?<=(?:周|星期|礼拜)[一二三四五六])(?=周|星期|礼拜)", "和"),
            standard("当天|同一天", "那天"),
            standard("元旦节?(?![节以之过]?[前后]|假|期间|放)", "1月1日"));

    private static final String CANNOT = "不行|不成|不中|不得行|不得空|没得?空|没时间|不方便|不在家|[来去到]不了|没人|有事|太早|太晚|排满了|够呛|来不到|不过来";
    private static final Pattern UNMARKED_END =
            Pattern.compile("(?<=" + CANNOT + ")(?![了的啊呀吗])|(?<=(?:" + CANNOT + ")了)|(?=改|要不|换[成到周]|挪到|推到|推迟到|提前到)");

    /** A pause inside one time: 明天 下午，三点. */
    private static final Pattern INNER_PAUSE =
            Pattern.compile("(?<=[天午]|[早晚]上|周[一二三四五六日])[，,\\s]+(?=[上中下]午|[早晚]上|[0-9一二两三四五六七八九十]{1,2}[点:：])");

    /** 行不行 and 在不在 ask, and deny nothing. */
    private static final Pattern ASKING =
            Pattern.compile("(.)[不没]\\1|会不会太[早晚]|要不(?!得)|(?<=[行中成好以便来得人K])[不没]啦?(?=$|[，,。？?\\s])|没得?问题|不见不散|不好意思");

    private static final String HOUR = "[0-9]{1,2}(?:[点时](?![间候])钟?(?:半|[13]刻|[0-9]{1,2})?|[:：][0-5][0-9])";
    private static final Pattern CLOCK =
            Pattern.compile("(?<![0-9])" + HOUR + "(?:[到至~～-](?:[上中下]午|晚上)?" + HOUR + ")?(?:多|左右|前后|[以之往]?后|[以之]?前)?");
    private static final Pattern DAY = Pattern.compile(DayResolver.DAYS);
    private static final Pattern SEVERAL_DAYS = Pattern.compile(".*(?:月|周|星期|礼拜)");

    /** A unit of the calendar, a holiday, or words that count from a day or lead up to one. */
    private static final Pattern ABOUT_DATE = Pattern.compile("[月年旬节夕周]|星期|礼拜|[放收寒暑长]假|假期|元旦|圣诞|平安夜|腊八|立[春夏秋冬]"
            + "|(?<![那就是在到\\|]|^)那天|[前后][0-9一两]?天|[改哪]天|(?:[前后]的?|个)\\||\\|[以之过]后的?\\|");

    private static final Pattern PART = Pattern.compile("早[上晨]|清早|[上中下]午|傍晚|晚[上饭]|(?<=[今明0-9天日])[早晚]");

    private VisitTimeText() {}

    private static Map.Entry<Pattern, String> standard(String words, String replacement) {
        return Map.entry(Pattern.compile(words), replacement);
    }

    /** Returns the clauses in standard words. A refusal or a change ends a clause even without a pause. */
    static List<String> clauses(String message) {
        String text = SpokenClock.writtenOut(message);
        for (Map.Entry<Pattern, String> each : STANDARD) {
            text = each.getKey().matcher(text).replaceAll(each.getValue());
        }
        String stated = ASKING.matcher(INNER_PAUSE.matcher(text).replaceAll("")).replaceAll("吧");
        return Clauses.of(UNMARKED_END.matcher(stated).replaceAll("，").replaceAll("[?？]", "，"));
    }

    /** Returns whether words about the date are left beside those that name one day: 元旦过后的 before 周二. */
    static boolean hasUnreadDate(String clause) {
        String rest = DAY.matcher(ChineseNumbers.timesInDigits(clause))
                .replaceAll(day -> SEVERAL_DAYS.matcher(day.group()).matches() ? "月" : "|");
        return ABOUT_DATE.matcher(rest).find();
    }

    static long daysIn(String clause) {
        return DAY.matcher(ChineseNumbers.timesInDigits(clause)).results().count();
    }

    /** Returns the last clock time of a clause with the day and the part of the day before it: 今天放学后五点来 gives 今天的5点钟. */
    static Optional<String> clockTime(String clause) {
        String text = ChineseNumbers.timesInDigits(clause.replaceAll("(?<=[早晚快慢有])一点(?![钟半])", ""))
                .replace("一刻", "1刻")
                .replace("三刻", "3刻");
        return last(CLOCK.matcher(text))
                .filter(any -> !text.contains("每") && !text.contains("天天"))
                .map(clock -> {
                    Optional<MatchResult> day =
                            last(DAY.matcher(text).useTransparentBounds(true).region(0, clock.start()));
                    String part = last(PART.matcher(text)
                                    .useTransparentBounds(true)
                                    .region(day.map(MatchResult::end).orElse(0), clock.start()))
                            .map(found -> found.group().contains("早")
                                    ? "早上"
                                    : found.group().replaceAll("^晚.?", "晚上"))
                            .orElse("");
                    return day.map(found -> found.group().replaceAll("^[今明]$", "$0天") + "的")
                                    .orElse("")
                            + part
                            + clock.group()
                                    .replaceAll("(?<![以之往前])([前后])$", "以$1")
                                    .replaceAll("点$", "点钟");
                });
    }

    private static Optional<MatchResult> last(Matcher matcher) {
        return matcher.results().reduce((earlier, later) -> later);
    }
}
