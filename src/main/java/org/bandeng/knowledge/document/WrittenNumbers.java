package org.bandeng.knowledge.document;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bandeng.chinese.TraditionalCharacters;

/** Writes all numbers of a text in digits, however they were spelled: 两百五, 壹佰, 1.5万, 幺三八, 半年, 周三. */
final class WrittenNumbers {

    private static final String DIGITS = "零一二三四五六七八九";
    private static final String VARIANTS = "〇幺两俩仨壹贰叁肆伍陆柒捌玖拾佰仟";
    private static final String STANDARD = "零一二二三一二三四五六七八九十百千";
    private static final String POWERS = "十百千万";
    private static final String NUMERAL = "[" + DIGITS + VARIANTS + POWERS + "]";

    /** Words with a numeral that states nothing. A word that is missing here only sends a question to staff. */
    private static final Pattern IDIOM = Pattern.compile("(?<!" + NUMERAL
            + ")(?:十分(?!钟)|千万(?!元)|万一|百姓|零件|零钱|二维码|第三方|两侧|拾[到得])" + "|(?<![午晨天夜里上到至十零])一点(?![钟半前整多左以之到至]|" + NUMERAL
            + ")"
            + "|再三|三番五次|三天两头|一天到晚|(?<=[大老了])半天|陆续|队伍|退伍|收拾|[统唯同]一(?!" + NUMERAL + ")");

    /** 一 alone is mostly an article or a part of a word: 一下, 一般, 一起. It counts only before a unit. */
    private static final Pattern BARE_ONE =
            Pattern.compile("(?<!" + NUMERAL + "|点)一(?!" + NUMERAL + "|个?(?:工作日|小时|分钟|单元|[月元块角毛天日号岁年周楼层折点张份米]))");

    private static final Pattern WEEKDAY =
            Pattern.compile("(?:周|星期|礼拜)([一二三四五六日天])(?:([至到~—-])(?:周|星期|礼拜)?([一二三四五六日天]))?");
    private static final Pattern DECIMAL =
            Pattern.compile("(" + NUMERAL + "{1,12})点([" + DIGITS + "]{1,3})(?=[元块米折万度])");
    private static final Pattern NUMBER = Pattern.compile("(?<![0-9])" + NUMERAL + "{1,20}");
    private static final Pattern SCALED = Pattern.compile("(?<![0-9.])([0-9]{1,9}(?:\\.[0-9]{1,9})?)([百千万])");
    private static final Pattern YUAN_AND_JIAO =
            Pattern.compile("(?<![0-9.])([0-9]{1,9})[块元]([1-9])(?:[毛角]|(?![0-9.个月年天次小平]))");
    private static final Pattern PERCENT = Pattern.compile("百分之(" + NUMERAL + "{1,6}|[0-9.]{1,8})");
    private static final Pattern HALF = Pattern.compile("(?<![点时上下])半(?=个?(?:小时|[年月天]))|半(?=价)");
    private static final Pattern AND_A_HALF = Pattern.compile("([0-9])个半|([0-9])([年天岁])半");
    private static final Pattern GROUPED = Pattern.compile("(?<=[0-9]),(?=[0-9]{3}(?![0-9]))");
    private static final Pattern SPACED_PHONE =
            Pattern.compile("(?<![0-9:])([0-9]{3,4}) ([0-9]{3,4})(?: ([0-9]{4}))?(?![0-9:元])");
    private static final Pattern LOOSE_BLANK = Pattern.compile("(?<![0-9]) | (?![0-9])");

    private WrittenNumbers() {}

    static String inDigits(String written) {
        // A full-width comma parts two numbers, and must not become one that groups digits.
        String text = Normalizer.normalize(
                        TraditionalCharacters.simplify(written).replace('，', '、'), Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replace('–', '-');
        text = LOOSE_BLANK.matcher(GROUPED.matcher(text).replaceAll("")).replaceAll("");
        text = WEEKDAY.matcher(IDIOM.matcher(text).replaceAll("|")).replaceAll(WrittenNumbers::weekdays);
        text = BARE_ONE.matcher(PERCENT.matcher(text).replaceAll("$1%").replace("一%", "1%"))
                .replaceAll("|");
        text = DECIMAL.matcher(text).replaceAll(number -> value(number.group(1)) + "." + value(number.group(2)));
        text = SCALED.matcher(text)
                .replaceAll(number -> new BigDecimal(number.group(1))
                        .scaleByPowerOfTen(POWERS.indexOf(number.group(2)) + 1)
                        .toPlainString());
        text = NUMBER.matcher(text).replaceAll(number -> value(number.group()));
        text = HALF.matcher(AND_A_HALF.matcher(text).replaceAll("$1$2.5$3")).replaceAll("0.5");
        return SPACED_PHONE
                .matcher(YUAN_AND_JIAO.matcher(text).replaceAll("$1.$2元"))
                .replaceAll("$1$2$3");
    }

    /** Drops the zeros that do not change a number: 2.50 is 2.5. */
    static String plain(String digits) {
        return new BigDecimal(digits).stripTrailingZeros().toPlainString();
    }

    private static String weekdays(MatchResult days) {
        return "周" + weekday(days.group(1)) + (days.group(3) == null ? "" : "-周" + weekday(days.group(3))) + "|";
    }

    private static int weekday(String name) {
        return DIGITS.contains(name) ? DIGITS.indexOf(name) : 7;
    }

    private static String value(String written) {
        StringBuilder standard = new StringBuilder();
        written.chars()
                .forEach(sign -> standard.append(
                        VARIANTS.indexOf(sign) < 0 ? (char) sign : STANDARD.charAt(VARIANTS.indexOf(sign))));
        if (standard.chars().anyMatch(sign -> POWERS.indexOf(sign) >= 0)) {
            return String.valueOf(withPowers(standard.toString()));
        }
        StringBuilder digits = new StringBuilder();
        standard.chars().forEach(sign -> digits.append(DIGITS.indexOf(sign)));
        return digits.toString();
    }

    private static long withPowers(String numeral) {
        long sum = 0;
        long digit = 0;
        long next = 1;
        for (int i = 0; i < numeral.length(); i++) {
            int power = POWERS.indexOf(numeral.charAt(i)) + 1;
            if (power == 0) {
                // 三四十 is no number of a source, and must not pass for 四十.
                digit = digit * 10 + DIGITS.indexOf(numeral.charAt(i));
                next = digit == 0 ? 1 : next;
            } else {
                long unit = BigDecimal.TEN.pow(power).longValue();
                sum = power == POWERS.length() ? Math.max(1, sum + digit) * unit : sum + Math.max(1, digit) * unit;
                digit = 0;
                next = unit / 10;
            }
        }
        // 两百五 leaves out its last unit.
        return sum + digit * next;
    }
}
