package org.bandeng.nlu.place;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.FuzzyPinyin;
import org.bandeng.nlu.ChineseNumbers;
import org.bandeng.nlu.PersonalData;
import org.bandeng.nlu.PlainText;

/** Normalizes a message for place parsing: unifies numbers and corrects the address words around them. */
final class PlaceText {

    private static final String NUMBER = "[0-9零〇一二两三四五六七八九十百幺a-z]";

    private static final Pattern DIGIT = Pattern.compile(NUMBER);

    /** Each correction needs one of these characters. Most short replies have none. */
    private static final Pattern NUMBERED = Pattern.compile(NUMBER + "|[而儿耳伞散栋幢\\s]");

    private static final Pattern DASHES = Pattern.compile("(?<=" + NUMBER + ")\\s*[—–－─~杠]+\\s*(?=" + NUMBER + ")");

    private static final Pattern SEPARATED =
            Pattern.compile("(?<![0-9.])([0-9]{1,3})([./])([0-9]{1,2})\\2([0-9]{3,4}[a-z]?)(?![0-9])");

    /** 8-2单元, but not the range in 3号楼1-2单元. */
    private static final Pattern DASHED_UNIT = Pattern.compile("(?<![-0-9楼栋幢座号#] ?)([0-9]{1,3})-(?=[0-9]单元)");

    private static final Pattern DATE = Pattern.compile(
            "[0-9]{4}\\s*[-./年]\\s*[0-9]{1,2}\\s*[-./月]\\s*[0-9]{1,2}[日号]?|[0-9一二三四五六七八九十]{1,3}月[0-9一二三四五六七八九十]{1,3}[日号]");

    /** 七八楼 is the seventh or the eighth floor, and not the 78th. */
    private static final Pattern APPROXIMATE_FLOOR = Pattern.compile("十?(?:[二两]三|三四|四五|五六|六七|七八|八九)(?=[楼层])");

    /** A count of buildings rather than a building number. */
    private static final Pattern QUANTITY =
            Pattern.compile("[一两几整每这那哪全]\\s*[栋幢]\\s*[楼房](?!\\s*" + NUMBER + "{1,2}\\s*(?:单元|门|-))|[两几]\\s*[栋幢]");

    private static final Pattern MISHEARD_HOUSE =
            Pattern.compile("(?<=" + NUMBER + ")\\s*(?:号\\s*[漏搂喽褛篓流](?![水电气油雨了])|[好耗毫豪浩]楼)");
    private static final Pattern MISHEARD_BLOCK =
            Pattern.compile("(?<=" + NUMBER + ")\\s*[懂洞冻董动](?=\\s*(?:" + NUMBER + "|[的,，。 ]|$))");
    private static final Pattern MISHEARD_TOWER = Pattern.compile("(?<=(?<![a-z])[a-z])\\s*[坐做作](?![a-z])");
    private static final Pattern MISHEARD_PHASE =
            Pattern.compile("(?<![0-9一二三四五六七八九十])([1-9一二三四五])[其启七起气](?=[0-9一二三四五六七八九十]{1,3}(?:号|栋|幢|#|-))");

    /** A number spelled digit by digit: 五零一 is a room, but 一二 probably is not. */
    private static final Pattern SPELLED = Pattern.compile("[零〇幺一二三四五六七八九]{3,4}(?![十百])");

    private static final Pattern HUNDREDS = Pattern.compile("[一二三四五六七八九]百(?:零[一二三四五六七八九]|[一二三四五六七八九]十[一二三四五六七八九]?)");
    private static final Pattern DOOR = Pattern.compile("(?<=号楼|栋|幢|座)\\s*([0-9一二三四五六])\\s*门(?![口卫前外岗禁面])");
    private static final Pattern MISHEARD_UNIT = Pattern.compile("[而儿耳伞散幺](?=单元)");
    private static final Pattern BESIDE_DASH = Pattern.compile(
            "(?<![零〇幺一二两三四五六七八九十])[一二两三四五六七八九十]{1,3}(?=-)|(?<=-)[一二两三四五六七八九十]{1,3}(?![零〇幺一二两三四五六七八九十])");

    private static final Pattern TAKEN_BACK = Pattern.compile(".*(?:不对|(?:说|写|打|弄)错了?+|口误)[，,。 ]*(?=.)");
    private static final Pattern DENIED =
            Pattern.compile("(?<!是)不(?:是|叫|在(?!家))(?![^，,。！!\\s]{1,10}吗)[^，,。！!\\s是在]{1,12}");

    private static final String FORMAL = "貳陸壹贰叁肆伍陆柒捌玖拾號樓棟單門車庫東廣場園區層陽裡里";
    private static final String SIMPLE = "二六一二三四五六七八九十号楼栋单门车库东广场园区层阳里里";

    /** Spaces that some keyboards insert: 12 号 楼. */
    private static final Pattern SPACES =
            Pattern.compile("\\s+(?=[号楼栋幢座单元层期])|(?<=[号单期])\\s+(?=[0-9楼元])|(?<=楼)\\s+(?=[0-9]{1,2}\\s*单)");

    private static final Pattern UNIT = Pattern.compile("[0-9]{1,2}\\s*单元");
    private static final Pattern HOUSE = Pattern.compile("[0-9a-z]\\s*(?:号楼|栋|幢|座|#)");

    /** An address to ignore: one that nobody should go to, or the resident's home if the problem is in another building. */
    private static final Pattern ELSEWHERE = Pattern.compile(
            "(?:别|不用|不要)去%1$s|我们?家?住在?%1$s(?=[,。\\s]*+(?:(?:不过|但是?|可是).?.?|.{1,3}的)[是在][0-9]|[,。\\s]*+(?:[他她]们?|我[妈爸])家?[住在]{1,2}[0-9])"
                    .formatted("[0-9]{1,3}(?:号楼|栋|幢)(?:[0-9]{1,2}单元)?+[0-9]{0,4}+[室了的]?"));

    private PlaceText() {}

    /** Normalizes the text to the directory's spelling and removes retracted and negated parts. */
    static String of(String words) {
        return withoutRetracted(normalize(words));
    }

    /** Normalizes the text and removes negated parts, but keeps retracted ones. */
    static String withRetracted(String words) {
        return withoutDenied(normalize(words));
    }

    private static String withoutDenied(String text) {
        return DENIED.matcher(text).replaceAll("");
    }

    private static String normalize(String words) {
        String text = PlainText.toHalfWidth(words).toLowerCase(Locale.ROOT);
        if (!NUMBERED.matcher(simplify(text)).find()) {
            return ChineseNumbers.toDigits(simplify(text));
        }
        text = PersonalData.PLATE.matcher(text).replaceAll(" ");
        text = SPACES.matcher(simplify(text)).replaceAll("");
        text = QUANTITY.matcher(DATE.matcher(text).replaceAll("")).replaceAll("");
        text = APPROXIMATE_FLOOR.matcher(text).replaceAll("几");
        text = DASHES.matcher(text).replaceAll("-");
        text = DASHED_UNIT.matcher(text).replaceAll("$1号楼");
        text = SEPARATED.matcher(text).replaceAll("$1-$3-$4");
        text = MISHEARD_HOUSE.matcher(text).replaceAll("号楼");
        text = MISHEARD_BLOCK.matcher(text).replaceAll("栋");
        text = MISHEARD_TOWER.matcher(text).replaceAll("座");
        text = MISHEARD_PHASE.matcher(text).replaceAll("$1期");
        text = DOOR.matcher(correctUnitHomophones(text)).replaceAll("$1单元");
        text = MISHEARD_UNIT
                .matcher(text)
                .replaceAll(each -> "幺".equals(each.group()) ? "一" : "伞散".contains(each.group()) ? "三" : "二");
        text = HUNDREDS.matcher(text).replaceAll(each -> ChineseNumbers.digits(each.group()));
        text = BESIDE_DASH.matcher(text).replaceAll(each -> ChineseNumbers.digits(each.group()));
        text = SPELLED.matcher(text)
                .replaceAll(each -> ChineseNumbers.digits(each.group().replace('幺', '一')));
        return ChineseNumbers.toDigits(text);
    }

    /** Simplifies formal numerals (叁号楼) and traditional characters (三號樓). */
    private static String simplify(String text) {
        StringBuilder plain = new StringBuilder();
        for (char each : text.toCharArray()) {
            int at = FORMAL.indexOf(each);
            plain.append(at < 0 ? each : SIMPLE.charAt(at));
        }
        return plain.toString();
    }

    /** Corrects homophones of 单元 after a number: 二但元, 二丹园. */
    private static String correctUnitHomophones(String text) {
        StringBuilder mended = new StringBuilder(text);
        for (int i = 1; i + 1 < mended.length(); i++) {
            boolean numbered = DIGIT.matcher(mended).region(i - 1, i).matches();
            boolean misheard = "而儿耳伞散".indexOf(mended.charAt(i - 1)) >= 0;
            if ((numbered || misheard)
                    && FuzzyPinyin.areAlike(mended.charAt(i), '单')
                    && FuzzyPinyin.areAlike(mended.charAt(i + 1), '元')) {
                mended.replace(i, i + 2, "单元");
            }
        }
        return mended.toString();
    }

    /** Removes retracted and negated parts, and addresses to ignore. */
    private static String withoutRetracted(String text) {
        Matcher back = TAKEN_BACK.matcher(text);
        String after = text;
        if (back.lookingAt()) {
            after = text.substring(back.end());
            if (UNIT.matcher(after).find() && !HOUSE.matcher(after).find()) {
                after = UNIT.matcher(back.group()).replaceAll("") + after;
            }
        }
        String meant = withoutDenied(after);
        String rest = ELSEWHERE.matcher(meant).replaceFirst("");
        return HOUSE.matcher(rest).find() ? rest : meant;
    }
}
