package org.bandeng.interpreter.clause;

import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;

/** Where words without an address put a problem. The first that fits counts. */
public enum PlaceHint {
    /** A place of its own that the directory does not know. */
    ELSEWHERE("[我俺]们?的?(?:店|铺子|单位|公司)|(?:店|学校|幼儿园|超市|市场)(?:门[口前]|[旁前后]边|里)|[妈爸子儿]家"
            + "|(?:别的|其他|另外?一[个栋]?|隔壁|对面|旁边)那?[个栋]?(?:单元|地方|楼(?![道梯]))|小区(?:里|门口|到处)|[全整]个?小区"
            + "|(?<!(?:单元|[楼厅库家房室]|阳台)的?|[东西])(?:[东西][南北]?|[南北])[大小侧]?门|小区的?[大正后侧]门"
            + "|(?<!(?:楼下|门口|旁边|边上)的?)(?:广场(?!舞)|花园|凉亭|球场|游乐[场区]|泳池|会所|活动室|门卫室|岗亭|停车场|驿站)"),
    BESIDE("(?:^|[，, 还有另外])(?:旁边|边上|顶上|那[里儿])|同一个?(?:地方|位置)|上述|[这同]一?层"),
    FLAT("[我俺]们?家(?!楼下|孩|老|的?车)|家里|屋里|厨房|卫生间|(?<!公共)厕所|卧室|客厅|阳台|马桶|地漏|水龙头|停水|热水|燃气|暖气|楼上|隔壁|对门"),
    BUILDING("楼[道梯下顶里门]|顶楼|电梯|单元|走廊|[门大]厅|大堂|天台|地下室|声控灯|[我俺]们这?[楼栋]"),
    /** Buildings and spots both have one. */
    COMMON_PART("门[口禁前]|对讲|[出入]口|坡道|扶手|消[防火]栓|灭火器"),
    GROUNDS("路灯|[路街]上|路[面边]|马路|井盖|草[坪地]|绿化|花坛|树|广场舞|摆摊|车位|充电桩|道闸|健身|滑梯"),
    /** Flats have these too. */
    FITTING("窗户|插座|墙[皮面]|天花板|水管"),
    NONE("");

    @SuppressWarnings("ImmutableEnumChecker") // It never changes.
    private final TextPattern words;

    PlaceHint(String words) {
        this.words = TextPattern.compile(words);
    }

    public static PlaceHint in(String text) {
        return Stream.of(values())
                .filter(hint -> hint.words.occursIn(text))
                .findFirst()
                .orElse(NONE);
    }
}
