package org.bandeng.nlu;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a message into requests by the category of each clause: 楼道灯坏了，还有电梯老是抖. A clause without a category belongs to the
 * previous one. Clauses of the same category form one request.
 */
final class RequestSplitter {

    private static final Pattern CLAUSE =
            Pattern.compile("[，,。！!？?；;\\n]+|(?=(?:还有|另外|顺便|顺嘴|再就是|再一个|再有|对了|第[二三](?![天次层排回])))|\\s+");

    /** Connectives that introduce another request, such as 一是 or 2. */
    private static final Pattern CONNECTIVE = Pattern.compile(
            "^(?:(?=[^也]{1,5}也(?:不(?:亮|通|热|转|动|走|出水|制冷|能用)|没[水电气]|坏|堵|漏|停|掉|裂|烂|松|破|锈))|还有|另外|顺便|顺带|顺嘴(?:提一句)?|再就是|再一个|再有|再说|对了|首先|其次|第[一二三][件个]?|一个是|[一二三]是|[一二三1-3][、.．]|(?:也|又)还?)");

    /**
     * The probability that a clause without a connective must reach. Such a clause usually adds detail (半夜过车咣咣响), unless it
     * names its own place. A first clause may only express anger (你们死哪去了).
     */
    private static final double THRESHOLD_WITHOUT_CONNECTIVE = 0.92;

    private static final Pattern PLACE = Pattern.compile("[0-9一二三四五六七八九十]{1,3}(?:号楼|栋|幢|单元)|[东南西北]门|车库|地库|广场|[棚廊园亭]的");

    /** The resident says that several things follow, or sets them apart. */
    private static final Pattern SEVERAL =
            Pattern.compile("[两三俩几23][个件]?(?:事|问题)|[；;]|还有|另外|顺便|再就是|再一个|其次|^[1一][.、．是]");

    /** The 1. of 1.12号楼路灯坏 is no part of the address. */
    private static final Pattern LIST_NUMBER = Pattern.compile("(?<![^\\s，,；;。：:])[1-9][.．、]");

    /** A clause that rules something out requests nothing: 电梯也没事. */
    private static final Pattern FINE = Pattern.compile("(?<![不没].{0,4})(?:没事|没问题|没毛病|没坏|是好的|好好的|挺好|正常)[的了啊]?$");

    /** A clause that only gives the resident's address. */
    private static final Pattern HOME = Pattern.compile("我们?家?[住在是]{0,2}[0-9一二三四五六七八九十号楼栋幢单元室-]{3,16}的?");

    private static final double THRESHOLD_AFTER_CONNECTIVE = 0.5;

    /** The minimum length of a clause that can be a request. */
    private static final int SHORTEST = 6;

    /** The minimum length of a first clause or of one after a connective: 电梯坏了 is enough. */
    private static final int SHORTEST_JOINED = 4;

    private static final int MAX_REQUESTS = 3;

    private final CharacterModel characters;
    private final Set<String> requests;

    /** @param requests the categories that count as a separate request */
    RequestSplitter(CharacterModel characters, Set<String> requests) {
        this.characters = characters;
        this.requests = requests;
    }

    /** Returns the text of each request, or the whole message if it has only one. */
    List<String> split(String words) {
        Map<String, StringBuilder> byCategory = new LinkedHashMap<>();
        StringBuilder before = new StringBuilder();
        StringBuilder at = before;
        boolean joint = false;
        boolean announced = SEVERAL.matcher(words).find();
        boolean listed = LIST_NUMBER.matcher(words).results().count() > 1;
        for (String clause : clauses(words)) {
            if (CONNECTIVE.matcher(clause).replaceFirst("").isBlank()) {
                joint = true;
                continue;
            }
            String category = category(
                    clause,
                    byCategory.isEmpty(),
                    joint
                            || announced
                                    && (byCategory.isEmpty()
                                            || PLACE.matcher(clause).find()));
            joint = false;
            if (!category.isEmpty()) {
                at = byCategory.computeIfAbsent(category, key -> new StringBuilder());
            }
            at.append(at.length() == 0 ? "" : "，")
                    .append(listed ? LIST_NUMBER.matcher(clause).replaceFirst("") : clause);
        }
        if (byCategory.size() < 2 || byCategory.size() > MAX_REQUESTS) {
            return List.of(words);
        }
        List<String> several = new ArrayList<>();
        byCategory.values().forEach(each -> several.add(each.toString()));
        if (before.length() > 0) {
            several.set(0, before + "，" + several.get(0));
        }
        return several;
    }

    private static List<String> clauses(String words) {
        return CLAUSE.splitAsStream(words)
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    /** Returns the category of a clause, or an empty string if it has no clear one. */
    private String category(String clause, boolean first, boolean afterJoint) {
        Matcher joint = CONNECTIVE.matcher(clause);
        boolean found = joint.find();
        boolean joined = found || afterJoint;
        if (FINE.matcher(clause).find()
                || !first && !joined && !PLACE.matcher(clause).find()) {
            return "";
        }
        String rest = found ? clause.substring(joint.end()) : clause;
        if (HOME.matcher(rest).matches()
                || PlainText.of(rest).length() < (joined || first ? SHORTEST_JOINED : SHORTEST)) {
            return "";
        }
        double needed = joined ? THRESHOLD_AFTER_CONNECTIVE : THRESHOLD_WITHOUT_CONNECTIVE;
        return characters.probabilities(rest).entrySet().stream()
                .filter(each -> each.getValue() >= needed)
                .map(Map.Entry::getKey)
                .filter(requests::contains)
                .findFirst()
                .orElse("");
    }
}
