package org.bandeng.dialog;

import java.text.Normalizer;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.Excerpt;
import org.bandeng.chinese.TextPattern;

/** A report about a neighbour. Its place is never the complainant's flat, because staff would knock at her door. Pure. */
public final class NeighbourComplaint {

    /** The shipped categories whose reports complain about somebody, whatever their words. */
    public static final Set<String> CATEGORIES = Set.of("neighbour-dispute", "noise", "pets", "illegal-building");

    /** Its repairs are done in the resident's own flat, even if the water comes from above. */
    private static final String UTILITIES = "water-power-gas-heating";

    private static final Pattern REPAIR = Pattern.compile("漏|渗|滴水|裂|[停没][水电气网]|跳闸|坏了|不[热亮]|下水|水管|管道|暖气|马桶");

    /** What somebody has broken is a complaint about them, unless water is coming in. */
    private static final TextPattern DEED =
            TextPattern.compile("[把被给][^,。 ]{1,12}[坏裂]|[刮划蹭砸踩撞咬踢撬扎弄搞烫震][坏裂]|[烧压碰][坏裂]了?我|[扔抛泼偷骂]|故意|烟头");

    private static final Pattern LEAK = Pattern.compile("漏|渗|滴水");

    private static final int MAX_LENGTH = 600;
    private static final String NUMERALS = "零一二三四五六七八九";
    private static final TextPattern SPELLED_ROOM = TextPattern.compile("[一二三四五六七八九]{1,2}零[一二三四五六七八九]");

    private static final String ROOM = "(?<![0-9.])(?!1(?:10|19|20)(?![0-9]))[1-9][0-9]?(?:0[1-9]|1[0-9])"
            + "(?![0-9.]|天(?!天)|[年月日元块路点度平斤米次分多个号])";
    private static final String NEIGHBOUR = "(?<![住在号栋幢0-9上下])(?:楼[上下]|隔壁|对门|邻居|对方)(?!单元|楼|小区|[上下])";
    private static final String THAT_HOME = "那[家户]";
    private static final String HOUSEHOLD = "室?的?(?:" + THAT_HOME + "|住户|业主|租户|人家?|家(?![门里]))";

    private static final TextPattern ANY_ROOM = TextPattern.compile(ROOM);
    private static final TextPattern ANY_NEIGHBOUR = TextPattern.compile(NEIGHBOUR);
    private static final TextPattern ANY_HOUSEHOLD = TextPattern.compile(NEIGHBOUR + "|" + THAT_HOME);

    /** 楼下 alone is mostly the yard, and 邻居也 or 邻居说 calls a witness. */
    private static final TextPattern ACCUSED = TextPattern.compile(
            "(?!楼下(?!的?" + ROOM + "|" + HOUSEHOLD + "))" + NEIGHBOUR + "(?!家?们?(?:[也都说]|正常|没事|反映|的灯))|(?<![我是住])" + ROOM
                    + "(?:" + HOUSEHOLD + "|室?(?:[把又总]|老是|天天|每天|在楼道))");

    private static final Pattern ACCUSED_IN_ENGLISH =
            Pattern.compile("(?i)neighbou?rs?\\b|next door|upstairs|(?:above|below) (?:me|us)\\b");

    private static final TextPattern SPEAKER_BEFORE = TextPattern.compile(
            "(?:[我俺]们?(?:家?[住是]|家)|本人|家住)(?:(?!" + NEIGHBOUR + "|投诉|举报)[^,。 ]|[, ](?=[0-9]+单元)){0,16}$");
    private static final Pattern SPEAKER_AFTER =
            Pattern.compile("室?的?(?:[和跟与被]|[,。 ].*?)?(?:" + NEIGHBOUR + "(?![都也])|我家|是我)");
    private static final TextPattern ACCUSED_BEFORE = TextPattern.compile("(?:" + NEIGHBOUR + "|投诉|举报)[^,。 ]*$");

    private static final TextPattern ROOM_OF_PLACE =
            TextPattern.compile("(?<![0-9A-Za-z])([0-9]{1,2})[0-9]{2}(?=[A-Z]?室?$)");

    private final String text;

    private NeighbourComplaint(String text) {
        this.text = text;
    }

    /** Returns empty if the report is not about a neighbour. */
    public static Optional<NeighbourComplaint> in(String category, String words) {
        String text = normalize(words);
        boolean repair = DEED.occursIn(text)
                ? LEAK.matcher(text).find()
                : HomeRepair.is(category) || REPAIR.matcher(text).find();
        boolean complains = CATEGORIES.contains(category)
                ? !repair || ANY_NEIGHBOUR.occursIn(text)
                : !repair
                        && !category.equals(UTILITIES)
                        && (ACCUSED.occursIn(text)
                                || ACCUSED_IN_ENGLISH.matcher(text).find());
        return complains ? Optional.of(new NeighbourComplaint(text)) : Optional.empty();
    }

    private static String normalize(String words) {
        String start = Excerpt.start(words, MAX_LENGTH);
        return SPELLED_ROOM
                .matcher(Normalizer.normalize(start, Normalizer.Form.NFKC))
                .replaceAll(room -> room.group()
                        .chars()
                        .mapToObj(numeral -> String.valueOf(NUMERALS.indexOf(numeral)))
                        .collect(Collectors.joining()));
    }

    /** Returns whether the words point away from the resident's own flat: 楼上, 隔壁. */
    public static boolean pointsAtNeighbour(String words) {
        return ANY_NEIGHBOUR.occursIn(words);
    }

    /** Returns the words without those that only point at a household: 隔壁, 那户. */
    public static String withoutHousehold(String words) {
        return ANY_HOUSEHOLD.replaceAll(words, " ");
    }

    /**
     * Replaces the complainant's room in a place with the neighbour's room, or else with the floor that the words point at.
     *
     * @param home the complainant's address as far as it is known, or an empty string
     */
    public String locate(String place, String home) {
        Matcher room = ROOM_OF_PLACE.matcher(place);
        if (!room.find()) {
            return place;
        }
        String own = room.group();
        if (!place.equals(home) && rooms().noneMatch(each -> each.group().equals(own) && isSpeakers(each))) {
            return place;
        }
        return withoutRoom(place)
                + rooms().filter(each -> !each.group().equals(own) && !isSpeakers(each))
                        .map(MatchResult::group)
                        .findFirst()
                        .orElseGet(() -> floorSeenFrom(Integer.parseInt(room.group(1))));
    }

    /** Returns whether the words name the room of a place. */
    boolean namesRoomOf(String place) {
        Matcher room = ROOM_OF_PLACE.matcher(place);
        return room.find() && text.contains(room.group());
    }

    static String withoutRoom(String place) {
        Matcher room = ROOM_OF_PLACE.matcher(place);
        return room.find() ? place.substring(0, room.start()) : place;
    }

    private Stream<MatchResult> rooms() {
        return ANY_ROOM.matcher(text).results();
    }

    private boolean isSpeakers(MatchResult room) {
        String before = text.substring(0, room.start());
        // Somebody who has said 我住502 lives nowhere else.
        return rooms().anyMatch(this::isCalledOwn)
                ? rooms().anyMatch(each -> each.group().equals(room.group()) && isCalledOwn(each))
                : SPEAKER_AFTER.matcher(text.substring(room.end())).lookingAt() && !ACCUSED_BEFORE.occursIn(before);
    }

    private boolean isCalledOwn(MatchResult room) {
        return SPEAKER_BEFORE.occursIn(text.substring(0, room.start()));
    }

    /** 楼下 gives no floor, because it may be the yard or a shop. */
    private String floorSeenFrom(int floor) {
        return switch (ANY_NEIGHBOUR
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElse("")) {
            case "楼上" -> (floor + 1) + "层";
            case "隔壁", "对门" -> floor + "层";
            default -> "";
        };
    }
}
