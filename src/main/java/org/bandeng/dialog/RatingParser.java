package org.bandeng.dialog;

import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
            Map.entry("没修好", 1));

    private static final Pattern STARS = Pattern.compile("[⭐★🌟]{1,5}");

    /** WeChat sends its own emoticons as text in brackets. */
    private static final Pattern THUMB_UP = Pattern.compile("(?:👍|💯|\\[强]){1,9}");

    private static final Pattern THUMB_DOWN = Pattern.compile("(?:👎|\\[弱]){1,9}");

    /** Whitespace, skin tone modifiers and the emoji variation selector. */
    private static final Pattern EMOJI_MODIFIERS = Pattern.compile("[\\s\\x{FE0F}\\x{1F3FB}-\\x{1F3FF}]");

    /** A rating, a separator and a comment. */
    private static final Pattern WITH_COMMENT = Pattern.compile(
            "((?:打|给)?[1-5１-５一二三四五](?:分|颗?星)|(?:非常|很|十分|特别|比较|不太|不)?满意)[\\s，,。.！!、~～]{1,3}(\\S.{0,300})",
            Pattern.DOTALL);

    /** The words around the score, as in 打5分吧. */
    private static final Pattern SCORE_AFFIXES = Pattern.compile("^[打给]|(?:分|星|颗星|了|的|吧|哦|啊|呀){1,5}$");

    private RatingParser() {}

    /** Returns the score, or empty if the text is not a rating. */
    public static OptionalInt parse(String words) {
        Matcher more = WITH_COMMENT.matcher(words.strip());
        return more.matches() ? parseScore(more.group(1)) : parseScore(words);
    }

    /** Returns the comment after the rating, or an empty string. */
    public static String remark(String words) {
        Matcher more = WITH_COMMENT.matcher(words.strip());
        return more.matches() ? more.group(2) : "";
    }

    private static OptionalInt parseEmoji(String words) {
        String pictures = EMOJI_MODIFIERS.matcher(words).replaceAll("");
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
        String plain = SCORE_AFFIXES.matcher(AnswerPatterns.normalize(words)).replaceAll("");
        Integer said = WORDS.get(plain);
        if (said != null) {
            return OptionalInt.of(said);
        }
        int number = AnswerPatterns.ordinal(plain);
        return number >= 1 && number <= 5 && !words.contains("第") ? OptionalInt.of(number) : OptionalInt.empty();
    }
}
