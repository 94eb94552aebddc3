package org.bandeng.nlu.place;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds an address that is not where the trouble is, in a message that names another: 我在4号楼，坏的是9号楼. */
final class SideAddress {

    /** The words with which residents introduce their own address. */
    static final String SPEAKER_WORDS = "(?:[我俺咱]们?|本人|家住)(?:自己|现在|目前|本人|屋里|这里|这边|[人家是住在就站这的]){0,5}:?";

    private static final Pattern SPEAKER = Pattern.compile("(?:" + SPEAKER_WORDS + "|路过|经过|作为|我刚?从|^住在?) ?$");

    static final String NOTICES = "看[到见着]|[听闻][到见]|发现|望见|瞧见|反映|投诉|举报";
    private static final Pattern NOTICING = Pattern.compile(NOTICES);

    /** Makes the address before it the writer's, even without 我是: 101居民，发现…. */
    static final String RESIDENT_WORDS = "的?(?:一[名位个])?(?:居民|业主|住户|租户)(?=[,。;:! ]|" + NOTICES + ")";

    private static final Pattern RESIDENT = Pattern.compile(RESIDENT_WORDS);

    /** What may follow the speaker's address in a clause that reports no trouble there. */
    private static final String INTRODUCTION =
            "(?:的|这边|这里|这儿|住|住户|业主|居民|租户|家里|阳台上?|楼下|门口|上班|出来|的[老小].|的?老?.(?:师傅|阿姨|先生|女士)){0,3}";

    /** The trouble's address comes in the next clause, or later after a word that turns to it. */
    private static final Pattern TURN = Pattern.compile(
            INTRODUCTION + "(?:[,。;! ]++(?![^,。;! ]*(?:家里|屋里|我家|了))[^,。;! ]{0,12}" + "|(?:[,。;! ].*|.{0,3})(?:"
                    + NOTICES + "|走到|的是|问题[在是]|不过|但是?|可是|[妈爸婆他她]们?[家住在]{1,2})[^,。;! ]{0,4})");

    /** A place that is named for contrast or as the way to the trouble. */
    private static final Pattern UNAFFECTED = Pattern.compile("(?:的[^,。 ]{0,3}|这边|那边)?[都倒还就也]?是?"
            + "(?:没事|没问题|没坏|没停|正常|好的|好好的|好着|有[电水气网]|有暖气|(?:已经)?(?:修好|恢复|来[电水气]))[了的呢啊]?(?:[,。;! ]|$|[但可就0-9])");

    private static final Pattern AVOIDED = Pattern.compile("(?:别|不用|不要)去$");
    private static final Pattern EARLIER = Pattern.compile("(?:上次|上回|上个?月|上周|之前|以前|去年)(?:.{1,2}的)?[是在]?$");
    private static final Pattern LIKEWISE = Pattern.compile("(?:的[^,。 ]{0,3}|那边)?也");
    private static final Pattern LANDMARK =
            Pattern.compile("的?(?:正?对面|旁边|边上|隔壁|附近|[前后东西南北][面边])(?:的?那[个栋幢座]楼?)?(?:[,。;! ]|$)");
    private static final Pattern NEXT_TO = Pattern.compile("(?:挨着|靠近|靠着|紧挨|紧邻|对着)$");

    /** Somebody from one building does something at another: 5号楼的住户把车停在6号楼门口. */
    private static final Pattern ORIGIN =
            Pattern.compile("(?:的|有个?)(?:住户|业主|居民|租户|人|车|狗|小?孩)[^,。;! ]{0,10}[在到往]了?(?:我们)?");

    /** One building shows the way to another: 4号楼旁边的5号楼. */
    private static final Pattern BESIDE = Pattern.compile("的?(?:正?对面|旁边|边上|隔壁|[前后东西南北][面边])(?:的|的?那[个栋幢座]?)");

    private SideAddress() {}

    /** Returns the first mention that gives way to another one. */
    static Optional<Mention> among(List<Mention> mentions) {
        return mentions.stream()
                .filter(side -> mentions.stream()
                        .anyMatch(other -> side.differsFrom(other) && mayBeTrouble(other) && givesWay(side, other)))
                .findFirst();
    }

    private static boolean mayBeTrouble(Mention mention) {
        return !isRuledOut(mention) && !mention.follows(NEXT_TO) && !mention.precedes(LANDMARK);
    }

    private static boolean isRuledOut(Mention mention) {
        return mention.precedes(UNAFFECTED) || mention.follows(AVOIDED);
    }

    private static boolean givesWay(Mention side, Mention trouble) {
        if (isRuledOut(side) || (side.follows(EARLIER) && !trouble.follows(EARLIER))) {
            return true;
        }
        if (trouble.isBefore(side)) {
            return side.follows(NEXT_TO) || (!side.isSpot() && side.follows(SPEAKER) && !trouble.follows(SPEAKER));
        }
        String gap = side.gapTo(trouble);
        if (trouble.follows(EARLIER) || trouble.precedes(LIKEWISE)) {
            return false;
        }
        // Somebody in the garage usually reports the garage, and names a building to say which part.
        boolean turns = TURN.matcher(gap).matches()
                && (!side.isSpot() || NOTICING.matcher(gap).find());
        return (isSpeakers(side) && turns) || leadsTo(side, gap, trouble);
    }

    private static boolean isSpeakers(Mention mention) {
        return mention.follows(SPEAKER)
                || (mention.precedes(RESIDENT)
                        && !NOTICING.matcher(mention.before()).find());
    }

    private static boolean leadsTo(Mention side, String gap, Mention trouble) {
        return ORIGIN.matcher(gap).matches()
                || (side.follows(NEXT_TO) && gap.startsWith("的"))
                || (!trouble.isSpot() && BESIDE.matcher(gap).matches());
    }
}
