package org.bandeng.nlu.place;

import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.nlu.PlainText;

/** Removes numbers that look like an address but count something: 有一栋楼, 2-3天. */
final class Quantities {

    private static final String NO_UNIT_OR_ROOM = "(?!楼?的?\\s*(?:[0-9一二三四五六七八九十]{1,2}\\s*(?:单元|门|梯|-)|[0-9]{3}))";

    private static final List<Pattern> PATTERNS = List.of(
            Pattern.compile(
                    "(?<![十0-9])[一两几整每这那哪全]\\s*[栋幢]\\s*[楼房](?![上下道顶梯])" + NO_UNIT_OR_ROOM + "|两三[栋幢]|[两几]\\s*[栋幢]"),
            // After these words, 一栋 is "a building" or "the building".
            Pattern.compile(
                    "(?<=[有这那哪每整另同某像第]|其中|另外|最后|任何|不[止只光仅]是?|[盖建搭]了|(?:靠|临|挨着)[^,。 ]{1,4}的|[前后对里外][面边]的?|旁边的?|隔壁的?|中间的?)一[栋幢座]"
                            + NO_UNIT_OR_ROOM),
            Pattern.compile("(?<=(?<!还)有|共)[一二三四五六七八九十]{1,3}[栋幢座]" + NO_UNIT_OR_ROOM),
            Pattern.compile("(?<![十0-9负下])一层(?=[薄厚]*的?(?:冰(?![箱柜])|雪|霜|灰|油(?![烟漆])|泥|青苔))"),
            Pattern.compile("(?<![十0-9])[一两]座(?=[小大假老旧]?[桥山亭塔庙坟房楼])(?!楼[上下道顶梯])"),
            Pattern.compile(
                    "(?<![0-9-])[0-9]{1,3}-[0-9]{1,4}(?=[点个块元米岁次周年月度倍斤辆只位趟遍]|[成回](?!来|家|水)|天(?![天花然台])|人(?!家)|分钟|小时|公[里分斤]|厘米)"),
            Pattern.compile("(?<=大概|大约|差不多|[花收]了?)[0-9]-[0-9]00(?![0-9])"),
            Pattern.compile("(?<![0-9-])[0-9]{1,2}-[0-9]{1,2}[楼层](?![道梯上下顶前后门里外边])"));

    /** Each pattern needs one of these characters. Most texts have none, which is much quicker to find out. */
    private static final String MARKS = "栋幢座层-";

    private Quantities() {}

    static String removeFrom(String text) {
        if (!PlainText.hasAny(text, MARKS)) {
            return text;
        }
        String rest = text;
        for (Pattern quantity : PATTERNS) {
            rest = quantity.matcher(rest).replaceAll("");
        }
        return rest;
    }
}
