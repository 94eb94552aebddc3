package org.bandeng.dialog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import org.bandeng.chinese.TextPattern;
import org.bandeng.chinese.WordList;

/** Parses a rating from 1 to 5: 5, 五星, 给5分吧, 非常满意, ⭐⭐⭐⭐, 👍. A comment may follow: 5分 师傅辛苦了. */
public final class RatingParser {

    /** The captions of the survey's choices, by score. */
    public static final Map<Integer, String> CAPTIONS = Map.of(5, "非常满意", 4, "满意", 3, "一般", 2, "不满意", 1, "非常不满意");

    private static final Map<String, Integer> WORDS = Map.ofEntries(
            Map.entry("非常满意", 5),
            Map.entry("很满意", 5),
            Map.entry("十分满意", 5),
            Map.entry("特别满意", 5),
            Map.entry("满分", 5),
            Map.entry("满意", 4),
            Map.entry("还满意", 4),
            Map.entry("挺满意", 4),
            Map.entry("比较满意", 4),
            Map.entry("一般", 3),
            Map.entry("一般般", 3),
            Map.entry("还行", 3),
            Map.entry("凑合", 3),
            Map.entry("不满意", 2),
            Map.entry("不太满意", 2),
            Map.entry("不怎么满意", 2),
            Map.entry("很不满意", 1),
            Map.entry("非常不满意", 1),
            Map.entry("太差", 1),
            Map.entry("差评", 1),
            Map.entry("不是很满意", 2));

    private static final WordList PICTURE = new WordList(List.of("⭐", "★", "🌟", "👍", "💯", "👎", "["));
    private static final TextPattern STARS = TextPattern.compile("[⭐★🌟]{1,5}");

    private static final TextPattern NUMBER = TextPattern.compile("[1-5１-５二两三四五]|一(?!般)|满分");

    /** WeChat sends its own emoticons as text in brackets. */
    private static final TextPattern THUMB_UP = TextPattern.compile("(?:👍|💯|\\[强]){1,9}");

    private static final TextPattern THUMB_DOWN = TextPattern.compile("(?:👎|\\[弱]){1,9}");

    /** Whitespace, skin tone modifiers and the emoji variation selector. */
    private static final TextPattern EMOJI_MODIFIERS = TextPattern.compile("[\\s\\x{FE0F}\\x{1F3FB}-\\x{1F3FF}]");

    private static final String POINTS = "(?:我?[打给]个?)?(?:[1-5１-５一二两三四五](?:分|颗?星)|满分)(?:好评|吧)?";

    private static final String PAUSE = "[\\s，,。.！!、~～]{1,3}";

    private static final TextPattern UNIT =
            TextPattern.compile(POINTS + "(?![钟期])|满意|[好差]评|[⭐★🌟]|(?i:stars?|/ ?5|out of 5|satisfied)");

    /** A rating before or after a comment. 不满意 does not count after it, because a new complaint may end so. */
    private static final List<TextPattern> WITH_COMMENT = List.of(
            TextPattern.compile(
                    "(?s)(?<score>%s|(?:非常|很|十分|特别|比较|挺|不太)?不?满意|一般般?(?=[，,](?!.*(?:[早晚]上|半夜|[0-9点]))))(?:%s+|(?=谢))(?<comment>\\S.{0,300})"
                            .formatted(POINTS, PAUSE)),
            TextPattern.compile("(?s)^(?!.{0,300}(?:号楼|单元|栋))(?<comment>.{1,300}?)%s(?<score>%s|(?:非常|很|挺)?满意)[。！!]?"
                    .formatted(PAUSE, POINTS)));

    /** The words around the score, as in 打5分吧. */
    private static final TextPattern SCORE_AFFIXES =
            TextPattern.compile("^我?[打给]个?|(?:(?<!满)分|(?<=.)好评|星|颗星|了|的|吧|哦|啊|呀){1,5}$");

    /** A rating that replaces an earlier one: 按错了 是5分, 改成满意. */
    private static final TextPattern CORRECTION = TextPattern.compile(
            "(?s)^(?!.*(?:[0-9]{4}|不[是想要该][很满非给打]|(?:别|不[要用])改[成为]|不是.分?[的啊吧。！!]{0,2}$))(?:(?:.{0,12}[按点打选看发])?(?:错了|反了|手滑|不对)|(?=.{0,6}改[成为])|不是.分?)(?:.{0,12}?(?:是|改[成为]|[想要该][打给]))?[\\s，,。！!了]{0,4}(?<score>(?:"
                    + POINTS + "|(?:非常|很|不太)?不?满意|一般)|(?<digit>[1-5]))[的啊吧。！!]{0,2}");

    /** What follows a digit that is part of an address or a count: 3 楼, 2 天. */
    private static final String NO_MEASURE = "(?!\\s*(?:单元|楼(?![道梯上下])|[号栋幢座层室期区个盏次]|天(?![天花台黑])|点(?!赞)|小时|分钟))";

    /** A digit before a comment. A numbered list is none. */
    private static final TextPattern LEADING_DIGIT = TextPattern.compile(
            "(?s)^[1-5１-５]" + NO_MEASURE + "(?=[\\s，,。！!]+\\p{IsHan})(?!.*[\\s，,。；;][1-5][\\s，,、.])");

    /** A score with its unit, or a digit that stands alone. A denied one is none: 不想给5分, 一分不交. */
    private static final TextPattern ANYWHERE = TextPattern.compile(
            "(?<![不别没][^，,。\\s]{0,3})(?<![0-9十第])(?:[1-5一二两三四五](?:分(?![钟不都也钱])|颗?星(?!期))|满分)|(?<![^，,。\\s])[1-5](?:(?=/5)|(?![^，,。\\s]))"
                    + NO_MEASURE);

    /** A caption of the scale that is a clause of its own. */
    private static final TextPattern CAPTION =
            TextPattern.compile("(?<![^，,。！!\\s我们])(?:非常|很|十分|特别|比较|挺)?不?满意(?![^，,。！!\\s])");

    /** Words with a ticket's number may be about another rating. */
    private static final TextPattern MISTAKE =
            TextPattern.compile("(?s)(?!.*[0-9]{4}).*(?:[按点打选看发搞弄][错反]|我(?:以为|当)|手滑|误会).*");

    /** The scale was misread: 我以为1是最好. */
    private static final TextPattern MISREAD_SCALE = TextPattern.compile(
            "(?:以为|我当|不知道).{0,3}(?<![0-9周期拜第月十万])[1-5一五][分星]?[才就]?(?:是|代表|表示|算)?(?:最[好高差低棒]|第一|满分|最?不?满意|(?:很|非常)(?:不?满意|不?好|[差棒]))|(?i:thought (?:that )?(?:[15]|one|five)(?: stars?)? (?:was|is|meant|means) )");

    /** A wrong key. 搞错了 counts only alone, because it may go on to say what the repairer got wrong. */
    private static final TextPattern SLIP = TextPattern.compile(
            "(?<!\\p{L})(?:哎呀|刚才?|我|是|不小心|分数?){0,3}(?:[按点选][错反]|手滑)[了啦]?(?!\\p{L})|^(?:哎呀|我|分数?|\\P{L}){0,4}[打看发搞弄][错反]了(?:\\P{L}+我?是?[很挺]?满意的?)?\\P{L}*$|(?i:^\\P{L}*(?:(?:sorry|oops|I|pressed|tapped|hit|the)\\P{L}+){0,5}wrong (?:button|number|score|rating)\\P{L}*$)");

    /** The letters that may stand around a slip without adding anything, as 我 and 的 do in 我以为1是最好的. */
    private static final int AROUND_SLIP = 2;

    /** The 不满意 in 没有不满意 or in 1是不满意 denies nothing. */
    private static final TextPattern GOOD_SCORE_DENIED =
            TextPattern.compile("(?<!没|没有|不是|[1一]是|[1一]分是)[不没][\\p{L}&&[^不]]{0,3}(?:[3-5三四五]分|满分|满意)");

    private static final TextPattern REQUEST =
            TextPattern.compile("(?is)(?:打.?分|评个?[价分]|\\b(?:rate|rating)\\b)[^几多]{0,10}$");

    /** The longest wording with all its affixes. */
    private static final int LONGEST_SCORE = 19;

    private RatingParser() {}

    /** Returns whether the words say that an earlier rating was a mistake: 哎呀搞错了 我以为1是最好. */
    public static boolean ownsMistake(String words) {
        return MISTAKE.matcher(words).matches();
    }

    /**
     * Returns whether the words disown an earlier rating.
     *
     * @param justRated whether the last message was a rating; only then is 按错了 about it
     */
    public static boolean takesBack(String words, boolean justRated) {
        return MISREAD_SCALE.occursIn(words) || (justRated && SLIP.occursIn(words));
    }

    /** Returns whether the words say nothing that a repairer must read, because they only take a rating back. */
    public static boolean onlyTakesBack(String words) {
        String rest = SLIP.replaceAll(MISREAD_SCALE.replaceAll(words, ""), "");
        return rest.codePoints().filter(Character::isLetter).count() <= AROUND_SLIP;
    }

    /** Returns whether the words refuse a good rating: 不想给5分. */
    public static boolean deniesGoodScore(String words) {
        return GOOD_SCORE_DENIED.occursIn(words);
    }

    /** Returns whether words that {@link #takesBack} a rating also name the new one. */
    public static boolean namesNewScore(String words) {
        return correction(words, true).isPresent()
                || find(MISREAD_SCALE.replaceAll(words, "")).isPresent();
    }

    /** Returns whether a rating is only put in words or a gesture, as a remark may be too: 满意, 还行吧, 👍. */
    public static boolean isWithoutNumber(String words) {
        String score = withComment(words).map(parts -> parts.group("score")).orElse(words);
        return !STARS.occursIn(score) && !NUMBER.occursIn(score);
    }

    /**
     * Returns the rating that replaces an earlier one, or empty if the text is no such correction.
     *
     * @param justRated whether the last message was a rating; only then is the 3 in 错了 是3 a score and not a building
     */
    public static Optional<String> correction(String words, boolean justRated) {
        return Optional.of(
                        CORRECTION.matcher(MISREAD_SCALE.replaceAll(words, "").strip()))
                .filter(found -> found.matches() && (justRated || found.group("digit") == null))
                .map(found -> found.group("score"))
                .filter(score -> parse(score).isPresent());
    }

    /** Returns the score, or empty if the text is not a rating. */
    public static OptionalInt parse(String words) {
        String score = withComment(words).map(parts -> parts.group("score")).orElse(words);
        // 满意？ is a protest, and a good rating would close the ticket.
        return score.contains("?") || score.contains("？") ? OptionalInt.empty() : parseScore(score);
    }

    /** Spells out a bare score before a comment, for words that answer a survey: 2 还是不亮 becomes 2分 还是不亮. */
    public static String withUnit(String words) {
        return LEADING_DIGIT.matcher(words.strip()).replaceFirst("$0分");
    }

    /** Finds the one score that stands anywhere in words which are known to be a rating: 能用了 给3分吧 老坏. */
    public static OptionalInt find(String words) {
        TextPattern stated = ANYWHERE.occursIn(words) ? ANYWHERE : CAPTION;
        List<String> scores =
                stated.matcher(words).results().map(MatchResult::group).toList();
        return scores.size() == 1 ? parse(scores.get(0)) : OptionalInt.empty();
    }

    /** Returns whether a text names more than one score. */
    public static boolean namesSeveral(String words) {
        return ANYWHERE.matcher(words).results().count() > 1;
    }

    /** Returns whether the words say in points, stars or a caption of the survey that they rate something. */
    public static boolean hasUnit(String words) {
        return UNIT.occursIn(words);
    }

    /** Returns whether a clerk's message ends by asking for a rating: 麻烦您打个分. */
    public static boolean asksForOne(String words) {
        return REQUEST.occursIn(words);
    }

    /** Returns the comment after the rating, or an empty string. */
    public static String remark(String words) {
        return withComment(words).map(parts -> parts.group("comment")).orElse("");
    }

    private static Optional<Matcher> withComment(String words) {
        return WITH_COMMENT.stream()
                .map(pattern -> pattern.matcher(words.strip()))
                .filter(Matcher::matches)
                .findFirst();
    }

    private static OptionalInt parseEmoji(String words) {
        if (!PICTURE.occursIn(words)) {
            return OptionalInt.empty();
        }
        String pictures = EMOJI_MODIFIERS.replaceAll(words, "");
        if (STARS.matcher(pictures).matches()) {
            return OptionalInt.of(pictures.codePointCount(0, pictures.length()));
        }
        if (THUMB_UP.matcher(pictures).matches()) {
            return OptionalInt.of(5);
        }
        return THUMB_DOWN.matcher(pictures).matches() ? OptionalInt.of(2) : OptionalInt.empty();
    }

    private static OptionalInt parseScore(String words) {
        OptionalInt pictured = parseEmoji(words);
        if (pictured.isPresent()) {
            return pictured;
        }
        String normalized = AnswerPatterns.normalize(words);
        if (normalized.length() > LONGEST_SCORE) {
            return OptionalInt.empty();
        }
        String plain = SCORE_AFFIXES.replaceAll(normalized, "");
        Integer said = WORDS.get(plain);
        if (said != null) {
            return OptionalInt.of(said);
        }
        int number = AnswerPatterns.ordinal(plain);
        return number >= 1 && number <= 5 && !plain.matches(".*[第个号件条项].*")
                ? OptionalInt.of(number)
                : OptionalInt.empty();
    }
}
