package org.bandeng.nlu.place;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.TextPattern;

/** Detects place names that are not in the directory: 翠竹苑2栋, 解放路上, 万达广场门口. */
final class UnknownPlaces {

    private static final String HAN = "\\p{IsHan}";

    /** Most words before 小区 are no name, so one needs a house number, the ending of a name, or a place of its own in the sentence. */
    private static final TextPattern COMPOUND = TextPattern.compile("(" + HAN
            + "{2,6}?)(?:园|苑|小区|新村|公寓|公馆|府|庭|湾|城)的?(?=\\s*[0-9a-z]{1,3}\\s*(?:号楼|栋|幢|座|#))|("
            + "(?:^|(?<=[^\\p{IsHan}]|[住在是]))" + HAN + "{2,3}(?=小区[的里门])|" + HAN + "{2}[园苑城湾府庭村居郡都庄岸寓馆厦])小区(?!域)|("
            + HAN + "{2,3})(?:苑|新村|公寓)(?=那|门口|的|停|里|有)");

    private static final Pattern STREET =
            Pattern.compile("(" + HAN + "{2})(?:路|大道|大街)(?=上|口|边|的|公交|那|和|与|跟|$|[0-9]|\u0000)");

    private static final TextPattern SQUARE = TextPattern.compile("(" + HAN + "{2})(?:广场(?!舞)|公园)");

    private static final String LAST_CHARACTERS = "园苑区村寓馆府庭湾城路道街场";

    /** Words before 小区, 路 or 广场 that are not names. */
    private static final Pattern NO_NAME = Pattern.compile(
            ".*(?:[区我们咱本这那个你的住在整全进出到外是旧壁他别近型档通各每马公道走铁电网线短断管思水陆堵占让修铺带迷大小条截段了过上下一半问末后前入绕问顺挡拦路面侧旁]|门口|不[清见着了]|[旁路外里楼这那后前东西南北][边头]|[楼栋幢]|单元|附近|中间|之间)$");

    /** What leads up to a name: 我住在. */
    private static final Pattern LEAD_IN = Pattern.compile("^.*(?:[我们的了是在住到有]|反映|投诉|举报)(?=..)|的$");

    private static final Pattern BEFORE_LETTER = Pattern.compile(HAN + "{3,8}(?=[a-z][栋幢座])");

    private UnknownPlaces() {}

    /**
     * Returns the name of the unknown estate in a text without known names; empty if there is none.
     *
     * @param unknownBuilding whether no estate has the named building. What stands before its letter is then a name
     */
    static String estateIn(String text, boolean unknownBuilding) {
        Matcher compound = COMPOUND.matcher(text);
        Matcher lettered = BEFORE_LETTER.matcher(text);
        String words = names(compound) ? compound.group() : unknownBuilding && lettered.find() ? lettered.group() : "";
        return NO_NAME.matcher(words).matches() && !words.endsWith("小区")
                ? ""
                : LEAD_IN.matcher(words).replaceAll("");
    }

    /**
     * Whether the text names an unknown place. The caller must blank out known names first.
     *
     * @param spot the index of the first known spot. A road after it is seen from there: 西门进来那一截路上
     */
    static boolean isMentionedIn(String text, int spot) {
        // The patterns try several lengths of a name at every character, and few messages have one of their last
        // characters.
        return text.chars().anyMatch(sign -> LAST_CHARACTERS.indexOf(sign) >= 0)
                && (names(COMPOUND.matcher(text))
                        || names(SQUARE.matcher(text))
                        || names(STREET.matcher(text)
                                .region(0, spot)
                                .useTransparentBounds(true)
                                .useAnchoringBounds(false)));
    }

    private static boolean names(Matcher matcher) {
        while (matcher.find()) {
            for (int group = 1; group <= matcher.groupCount(); group++) {
                String name = matcher.group(group);
                if (name != null && !NO_NAME.matcher(name).matches()) {
                    return true;
                }
            }
        }
        return false;
    }
}
