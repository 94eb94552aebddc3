package org.bandeng.dialog.slot;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.TextPattern;
import org.bandeng.dialog.AnswerPatterns;

/** Reads the words that say where, for a place that the directory lacks. */
public final class PlaceWords {

    /** A name has none of the words that make a sentence. */
    private static final String NAME = "[\\p{IsHan}&&[^我你您他她咱俺们的了是在有没不也都就还又很太把被从到去这那请说看想让给往离靠但而且和为些个每得跟于向将某要用比借扔放堵雨天]]";

    /** The last character of a landmark. Any word would also let 安全出口 and 窗帘后面 pass. */
    private static final String LANDMARK = "(?:[园校学院店铺市场站馆所厂库棚亭池湖河塘桥树坛坪岗行局会吧]|中心|政府|物业|快递柜|滑梯|秋千|沙坑|道闸)";

    private static final String BESIDE = "(?:大?门[口外前]|旁边|边上|附近|对面|跟前|底下|周[边围]|[出入]口|[前后东西南北][面边侧头])";

    /** These are places by themselves. A school or a shop is one only with a word such as 旁边, because people also go there. */
    private static final String GROUNDS = "(?:球场|操场|广场(?!舞)|[小心]花园|[公乐]园|[凉岗]亭|游乐[场区]|泳池|喷泉|喷水池|人工湖|假山|会所|活动(?:室|中心)"
            + "|(?:门卫|传达|保安)室|停车场|车棚|驿站|垃圾[站房]|[泵电]房|公厕|主干道)";

    private static final TextPattern SPOT =
            TextPattern.compile("(?:^|(?<![我住家现]|[我本][们正就人])在|发现|看[到见]|反映(?:一下)?+|(?=小区))"
                    + "(?:[今昨每][天晚早]|[早晚]上|[上中下]午|半夜|最近|现在|刚才|发现|反映(?:一下)?|投诉|举报|希望|建议|咨询|尤其|夜里|关于|导致|麻烦|就?是|[我咱]们?(?=小区))*+"
                    + "((?:小区[的里]?)?(?:(?:小区的?(?:[大正后侧]门|门[口外前]|[出入]{1,2}口|[东西南北][边侧])|[东西南北]{1,2}[大小侧]?门|大门(?=[外口])|"
                    + NAME + "{0,4}?" + GROUNDS + ")"
                    + "(?:" + BESIDE + "|[口外里旁][面边]?)?|" + NAME + "{0,6}?" + LANDMARK + BESIDE + "|" + NAME
                    + "{1,4}(?:路口|[园校][里旁]|[湖河池桥][旁边])))");

    /** Every building has these. */
    private static final TextPattern ANYWHERE = TextPattern.compile(
            "楼|[栋幢层]|单元|电梯|走廊|过道|大[厅堂]|地下室|[我咱俺]们?家(?!孩|老|的?车)|家[里门]|屋" + "|邻居|隔壁|对门|厨房|卫生间|卧室|客厅|阳台|马桶|地漏|洗[手菜碗]池");

    private static final TextPattern ROOM = TextPattern.compile("^[0-9]{1,2}0[1-9]室?$");

    private static final TextPattern STATEMENT =
            TextPattern.compile("[了吗?？][啊呀]?$|不[敢能了好行]|没法|怎么|[很太挺]|[你您]们|尽快|[漏渗流滴扔传弄][下过]?来?的$");

    private static final TextPattern LOCATION = TextPattern.compile(BESIDE + "$");

    /** A longer answer goes on with the story, even if a clause ends like a place: 该房屋原是一层平房. */
    private static final int LONGEST_ANSWER = 30;

    private PlaceWords() {}

    /** Returns the first spot that a worker can find without a building: 小区大门外. Empty if the report begins inside one. */
    public static String spotIn(String report) {
        List<String> clauses = Clauses.of(report);
        // 老伴在公园遛弯，家里暖气不热 names the spot only in passing.
        boolean indoorsToo = fitAnyBuilding(report);
        return clauses.stream()
                .takeWhile(clause -> !fitAnyBuilding(clause))
                .filter(clause -> !indoorsToo || AnswerPatterns.describesProblem(clause))
                .flatMap(clause -> SPOT.matcher(clause).results())
                .map(spot -> spot.group(1))
                .findFirst()
                .orElse("");
    }

    public static boolean fitAnyBuilding(String words) {
        return ANYWHERE.occursIn(words) || isRoom(words);
    }

    /** Returns whether the last word is one such as 旁边 or 门口. */
    public static boolean endsWithPosition(String words) {
        return LOCATION.occursIn(words);
    }

    public static boolean isRoom(String words) {
        return ROOM.occursIn(words);
    }

    /** Returns an answer in which each clause that goes on with the story is cut down to its spot, if it has one. */
    public static String withoutStory(String answer) {
        List<String> clauses = Clauses.punctuated(answer);
        Predicate<String> story =
                clause -> isStory(clause) || (answer.length() > LONGEST_ANSWER && !LOCATION.occursIn(clause));
        return clauses.stream().noneMatch(story)
                ? answer
                : clauses.stream()
                        .map(clause -> story.test(clause) ? spotIn(clause) : clause)
                        .filter(clause ->
                                PlaceSlot.isSomewhere(clause) || !spotIn(clause).isEmpty())
                        .collect(Collectors.joining("，"));
    }

    private static boolean isStory(String clause) {
        return !AnswerPatterns.isUnknown(clause)
                && (AnswerPatterns.describesProblem(clause)
                        || PlaceSlot.isDetail(clause)
                        || STATEMENT.occursIn(clause));
    }
}
