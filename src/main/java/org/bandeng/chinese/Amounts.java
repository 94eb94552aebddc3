package org.bandeng.chinese;

import java.text.Normalizer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the sums of money in a repairer's words: 连软管一起换45, 二百六, 收了40 微信. */
public final class Amounts {

    private static final String CHINESE = "[零一二两三四五六七八九十百千]";
    private static final Pattern NUMBER = Pattern.compile("(?<![0-9A-Za-z.:#*/第-])(?<![点零一二两三四五六七八九十百千万])(?<![0-9],)"
            + "(?<number>[0-9]{1,5}+(?:\\.[0-9]{1,2})?+|" + CHINESE + "{1,7}+)(?![0-9]|,[0-9]{3})"
            + "(?<unit> ?(?:元|块钱|块))?+(?<tenths>(?<=块)[1-9一二两三四五六七八九](?![0-9\\p{IsHan}]))?");
    /** A number before one of these counts or measures something. */
    private static final Pattern MEASURE =
            Pattern.compile("[A-Za-z:%#*/.~-]| ?(?:[号楼栋幢层室户点天日月年周个只根条套把盏台米分寸瓦伏安度斤片次遍岁的家那多来几万字]|单元|小时|公分|厘米|毫米|平)");
    /** After a number, these also go on with a sum: 30的, 80那个. Only a word for money before it tells. */
    private static final Pattern OF_MONEY = Pattern.compile("(?:收了?|一共|总共|[费价]|给了)$");

    private static final Pattern TOTAL = Pattern.compile("(?:一共|总共|合计|总计|加起来|拢共|共)\\p{IsHan}{0,2} ?$");
    private static final Pattern BESIDE_SUM = Pattern.compile("[\\s\\p{P}¥吧啊呀哈得要就]|一共|总共|大概|左右");

    /** 是不是80 and 不是80吗 only ask. */
    private static final Pattern DENIAL = Pattern.compile("(?<!(?<![但可])是)不是 ?$");

    private static final Pattern RANGE = Pattern.compile("[一二两三四五六七八九]{2}");

    private Amounts() {}

    /** @param denied whether the sum is named only to be corrected: 是六十不是八十 */
    private record Found(Amount amount, boolean total, boolean denied) {}

    /**
     * Returns whether the words may name a sum.
     *
     * @param isName whether digits are a room's or a ticket's number
     */
    public static boolean occurIn(String words, Predicate<String> isName) {
        return !find(words, isName).isEmpty();
    }

    /** Returns the only sum, or the total of several. Returns empty if there is none, or if it would be a guess. */
    public static Optional<Amount> in(String words, Predicate<String> isName) {
        List<Found> all =
                find(words, isName).stream().filter(found -> !found.denied()).toList();
        List<Found> totals = all.stream().filter(Found::total).toList();
        List<Amount> sums = (totals.isEmpty() ? all : totals)
                .stream().map(Found::amount).distinct().toList();
        return sums.size() == 1 ? Optional.of(sums.getFirst()) : Optional.empty();
    }

    /** Returns whether the words say nothing but a sum: 260, 二百六吧. */
    public static boolean isBare(String words) {
        String plain = BESIDE_SUM
                .matcher(normalized(words).replaceAll("(?<=[0-9])\\.(?=[0-9])", ""))
                .replaceAll("");
        return NUMBER.matcher(plain).matches() && occurIn(words, _ -> false);
    }

    private static List<Found> find(String words, Predicate<String> isName) {
        String text = normalized(words);
        return NUMBER.matcher(text)
                .results()
                .filter(found -> isSum(found, text, isName))
                .flatMap(found -> valueOf(found).stream()
                        .map(sum -> new Found(
                                sum,
                                TOTAL.matcher(text).region(0, found.start()).find(),
                                DENIAL.matcher(text).region(0, found.start()).find()
                                        && !text.startsWith("吗", found.end()))))
                .toList();
    }

    private static boolean isSum(MatchResult found, String text, Predicate<String> isName) {
        String number = found.group("number");
        String unit = Objects.requireNonNullElse(found.group("unit"), "").strip();
        boolean small = number.length() == 1 && !"十".equals(number);
        if (!unit.isEmpty()) {
            // 两块砖 and 一块看了 are no sums.
            return !small || !unit.equals("块") || found.group("tenths") != null || isAfterMoney(found, text);
        }
        boolean spoken = !Character.isDigit(number.charAt(0));
        if (small || isName.test(number) || (spoken ? !hasPlaceValue(number) : number.matches("[0-9]{5}"))) {
            return false;
        }
        return !MEASURE.matcher(text).region(found.end(), text.length()).lookingAt()
                || (isAfterMoney(found, text) && "的那".indexOf(text.charAt(found.end())) >= 0);
    }

    private static boolean hasPlaceValue(String numeral) {
        return numeral.length() > 1 && numeral.chars().anyMatch(sign -> "十百千".indexOf(sign) >= 0);
    }

    private static boolean isAfterMoney(MatchResult found, String text) {
        return OF_MONEY.matcher(text).region(0, found.start()).find();
    }

    private static Optional<Amount> valueOf(MatchResult found) {
        String number = found.group("number");
        long tenths = found.group("tenths") == null ? 0 : ChineseNumerals.parse(found.group("tenths"));
        return (Character.isDigit(number.charAt(0)) ? Amount.parse(number) : spoken(number))
                .map(yuan -> new Amount(yuan.fen() + 10 * tenths))
                .filter(sum -> sum.fen() > 0);
    }

    /** 一千二 leaves out its last unit. 三四十 and 二三百 name no single sum. */
    private static Optional<Amount> spoken(String numeral) {
        int cut = numeral.lastIndexOf('千');
        if (RANGE.matcher(numeral).find() || (cut >= 0 && (cut != 1 || "十百千".indexOf(numeral.charAt(0)) >= 0))) {
            return Optional.empty();
        }
        String rest = numeral.substring(cut + 1);
        long thousands = cut < 0 ? 0 : ChineseNumerals.value(numeral.substring(0, cut));
        long below = ChineseNumerals.value(rest) * (cut >= 0 && rest.length() == 1 ? 100 : 1);
        return Optional.of(new Amount(100 * (1000 * thousands + below)));
    }

    private static String normalized(String words) {
        return Normalizer.normalize(words, Normalizer.Form.NFKC);
    }
}
