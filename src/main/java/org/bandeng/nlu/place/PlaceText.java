package org.bandeng.nlu.place;

import java.util.Locale;
import java.util.regex.Matcher;
import org.bandeng.chinese.FuzzyPinyin;
import org.bandeng.chinese.TextPattern;
import org.bandeng.chinese.TraditionalCharacters;
import org.bandeng.nlu.ChineseNumbers;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.privacy.PersonalData;

/** Normalizes a message for place parsing: unifies numbers and corrects the address words around them. */
final class PlaceText {

    private static final String NUMBER = "[0-9零〇一二两三四五六七八九十百幺a-z]";

    private static final TextPattern BEFORE_UNIT = TextPattern.compile(NUMBER + "|[而儿耳伞散]");
    private static final TextPattern PLATE = TextPattern.compile(PersonalData.PLATE.pattern());

    /** After a word, a point ends a clause and begins no decimal: 灯坏了.5号楼. */
    private static final TextPattern FULL_STOP = TextPattern.compile("(?<=\\p{IsHan})\\.(?=[0-9])");

    /** Each correction needs one of these characters. Most short replies have none. */
    private static final TextPattern NUMBERED = TextPattern.compile(NUMBER + "|[而儿耳伞散栋幢\\s]");

    private static final TextPattern DASHES =
            TextPattern.compile("(?<=" + NUMBER + ")\\s*[—–－─~杠]+\\s*(?=" + NUMBER + ")");

    private static final TextPattern SEPARATED =
            TextPattern.compile("(?<![0-9.])([0-9]{1,3})([./])([0-9]{1,2})\\2([0-9]{3,4}[a-z]?)(?![0-9])");

    /** 8-2单元, but not the range in 3号楼1-2单元. */
    private static final TextPattern DASHED_UNIT = TextPattern.compile("(?<![-0-9楼栋幢座号#] ?)([0-9]{1,3})-(?=[0-9]单元)");

    /** Building, unit and floor: 4-1-5楼. */
    private static final TextPattern DASHED_FLOOR =
            TextPattern.compile("(?<![-0-9元] ?)([0-9]{1,3})-([0-9])-(?=[0-9一二三四五六七八九十]{1,3}[楼层f])");

    private static final TextPattern DATE = TextPattern.compile(
            "[0-9]{4}\\s*[-./年]\\s*[0-9]{1,2}\\s*[-./月]\\s*[0-9]{1,2}[日号]?|[0-9一二三四五六七八九十]{1,3}月[0-9一二三四五六七八九十]{1,3}[日号]");

    /** 七八楼 is the seventh or the eighth floor, and not the 78th. */
    private static final TextPattern APPROXIMATE_FLOOR = TextPattern.compile("十?(?:[二两]三|三四|四五|五六|六七|七八|八九)(?=[楼层])");

    /** 五六号楼 are two buildings, and not the 56th. */
    private static final TextPattern NEIGHBOURING_NUMBERS =
            TextPattern.compile("(?<![一二三四五六七八九十])(?=一二|二三|三四|四五|五六|六七|七八|八九)[一二三四五六七八九]{2,4}(?=号楼|栋|幢|单元)");

    private static final TextPattern LISTED_NUMERAL = TextPattern.compile(
            "[一二三四五六七八九十]{1,3}(?=(?:(?:" + AddressList.AND + "|[到至])[0-9一二三四五六七八九十]{1,3}){1,12}(?:号楼|[栋幢楼层]|单元))");

    /** 8栋-2-301, but not the basement in 8栋-2层. */
    private static final TextPattern DASH_AFTER_WORD =
            TextPattern.compile("(?<=号楼|[栋幢座#]|单元)-(?=[0-9]{1,2}(?:-|单元)|[0-9]{3})");

    private static final TextPattern MISHEARD_HOUSE =
            TextPattern.compile("(?<=" + NUMBER + ")\\s*(?:号\\s*[漏搂喽褛篓流](?![水电气油雨了])|[好耗毫豪浩]楼)");
    private static final TextPattern MISHEARD_BLOCK =
            TextPattern.compile("(?<=" + NUMBER + ")\\s*[懂洞冻董动](?=\\s*(?:" + NUMBER + "|[的,，。 ]|$))");
    private static final TextPattern MISHEARD_TOWER = TextPattern.compile("(?<=(?<![a-z])[a-z])\\s*[坐做作](?![a-z])");
    private static final TextPattern MISHEARD_PHASE =
            TextPattern.compile("(?<![0-9一二三四五六七八九十])([1-9一二三四五])[其启七起气](?=[0-9一二三四五六七八九十]{1,3}(?:号|栋|幢|#|-))");

    /** A number spelled digit by digit: 五零一 is a room, but 一二 probably is not. */
    private static final TextPattern SPELLED = TextPattern.compile("[零〇幺一二三四五六七八九]{3,4}(?![十百])");

    private static final TextPattern HUNDREDS =
            TextPattern.compile("[一二三四五六七八九]百(?:零[一二三四五六七八九]|[一二三四五六七八九]十[一二三四五六七八九]?)");

    /** Regional words for a unit: 2门 in the north, 2梯 in the south. 2梯4户 describes a floor plan. */
    private static final TextPattern DOOR =
            TextPattern.compile("(?<=号楼|栋|幢|座)\\s*([0-9一二三四五六])\\s*(?:号?门(?![口卫前外岗禁面])|梯(?![0-9一二两三四五六八]户))");

    private static final TextPattern ONLY_STAIRCASE =
            TextPattern.compile("(?<=^|[是在住, ])([0-9二三四五六]|一(?=梯$))梯(?![0-9一二两三四五六八]户)");
    private static final TextPattern MISHEARD_UNIT = TextPattern.compile("[而儿耳伞散幺](?=单元)");
    private static final TextPattern BESIDE_DASH = TextPattern.compile(
            "(?<![零〇幺一二两三四五六七八九十])[一二两三四五六七八九十]{1,3}(?=-)|(?<=-)[一二两三四五六七八九十]{1,3}(?![零〇幺一二两三四五六七八九十])");

    private static final String FORMAL = "壹贰叁肆伍陆柒捌玖拾";
    private static final String SIMPLE = "一二三四五六七八九十";

    /** Spaces that some keyboards insert: 12 号 楼. */
    private static final TextPattern SPACES =
            TextPattern.compile("\\s+(?=[号楼栋幢座单元层期])|(?<=[号单期])\\s+(?=[0-9楼元])|(?<=楼)\\s+(?=[0-9]{1,2}\\s*单)");

    private PlaceText() {}

    /** Normalizes the text to the directory's spelling. */
    static String normalize(String words) {
        String text = PlainText.toHalfWidth(words).toLowerCase(Locale.ROOT);
        if (!NUMBERED.occursIn(simplify(text))) {
            return ChineseNumbers.toDigits(simplify(text));
        }
        text = FULL_STOP.replaceAll(PLATE.replaceAll(text, " "), ",");
        text = SPACES.replaceAll(simplify(text), "");
        text = DATE.replaceAll(text, "");
        text = APPROXIMATE_FLOOR.replaceAll(text, "几");
        text = DASHES.replaceAll(text, "-");
        text = DASHED_FLOOR.replaceAll(text, "$1号楼$2单元");
        text = Quantities.removeFrom(text);
        text = DASH_AFTER_WORD.replaceAll(text, "");
        text = DASHED_UNIT.replaceAll(text, "$1号楼");
        text = SEPARATED.replaceAll(text, "$1-$3-$4");
        text = MISHEARD_HOUSE.replaceAll(text, "号楼");
        text = MISHEARD_BLOCK.replaceAll(text, "栋");
        text = MISHEARD_TOWER.replaceAll(text, "座");
        text = MISHEARD_PHASE.replaceAll(text, "$1期");
        text = DOOR.replaceAll(correctUnitHomophones(text), "$1单元");
        text = ONLY_STAIRCASE.replaceAll(text, "$1单元");
        text = MISHEARD_UNIT
                .matcher(text)
                .replaceAll(each -> "幺".equals(each.group()) ? "一" : "伞散".contains(each.group()) ? "三" : "二");
        return numeralsToDigits(text);
    }

    private static String numeralsToDigits(String words) {
        String text = NEIGHBOURING_NUMBERS
                .matcher(words)
                .replaceAll(each -> each.group().replaceAll(".(?=.)", "$0、"));
        text = LISTED_NUMERAL.matcher(text).replaceAll(each -> ChineseNumbers.digits(each.group()));
        text = HUNDREDS.matcher(text).replaceAll(each -> ChineseNumbers.digits(each.group()));
        text = BESIDE_DASH.matcher(text).replaceAll(each -> ChineseNumbers.digits(each.group()));
        text = SPELLED.matcher(text)
                .replaceAll(each -> ChineseNumbers.digits(each.group().replace('幺', '一')));
        return ChineseNumbers.toDigits(text);
    }

    /** Simplifies formal numerals (叁号楼) and traditional characters (三號樓). */
    private static String simplify(String text) {
        StringBuilder plain = new StringBuilder();
        for (char each : TraditionalCharacters.simplify(text).toCharArray()) {
            int at = FORMAL.indexOf(each);
            plain.append(at < 0 ? each : SIMPLE.charAt(at));
        }
        return plain.toString();
    }

    /** Corrects homophones of 单元 after a number: 二但元, 二丹园. */
    private static String correctUnitHomophones(String text) {
        StringBuilder mended = new StringBuilder(text);
        Matcher before = BEFORE_UNIT.matcher(text);
        while (before.find()) {
            int i = before.end();
            if (i + 1 < mended.length()
                    && FuzzyPinyin.areAlike(mended.charAt(i), '单')
                    && FuzzyPinyin.areAlike(mended.charAt(i + 1), '元')) {
                mended.replace(i, i + 2, "单元");
            }
        }
        return mended.toString();
    }
}
