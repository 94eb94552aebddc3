package org.bandeng.nlu.place;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.TextPattern;

/** Keeps the complainant's flat out of the place of a noise, or of a fault in another flat. Otherwise staff would knock at her door. */
final class NoiseSource {

    private static final TextPattern NOISE =
            TextPattern.compile("吵|噪[音声]|扰民|闹腾|动静|声音?[很太特好挺]|响个不停|咚咚|蹦迪|跺脚|跑来跑去|蹦蹦跳跳|拖[椅桌凳]"
                    + "|唱歌|k歌|[钢弹练]琴|打鼓|音响|电钻|麻将|[狗鸡][^,。 ]{0,5}叫|大声|喧哗|半夜|深夜|凌晨|睡不[着好了]");

    /** These make it a repair, which is done in the resident's own flat. */
    private static final TextPattern REPAIR =
            TextPattern.compile("漏|渗|滴水|裂|堵|停[水电气]|没[水电气]|跳闸|坏了|不热|冷|着火|冒烟|[煤燃]气|[摔晕]倒|疼|救");

    private static final TextPattern FITTINGS = TextPattern.compile("水管|管道|暖气|马桶|龙头|热水器|电表|空调|家里|屋里");

    private static final String NEIGHBOUR = "(?<![住在])(?:楼[上下]|隔壁|对[门面]|邻居|[上下外]面|窗外)";
    private static final TextPattern ANY_NEIGHBOUR = TextPattern.compile(NEIGHBOUR);

    private static final TextPattern DOOR =
            TextPattern.compile("(?<![0-9])(?:(?!(?:1[12]0|119)(?![0-9]))([0-9]{1,2}[0-2][0-9])" + PlaceParts.NO_ROOM
                    + "|([0-9]{1,2})[楼层](?![0-9]单元|道|梯))");

    /** The resident's own words for her address, up to the floor or room. */
    private static final TextPattern OWN_BEFORE = TextPattern.compile(
            SideAddress.SPEAKER_WORDS + "(?:[0-9a-z\u0000#号楼栋幢座层的-]|单元|[, ](?=[0-9]{1,2}单元)|(?<=单元|号楼|栋)[, ])*+$");

    /** An address that stands alone before 楼上 or 隔壁 is where the resident hears it. */
    private static final Pattern OWN_AFTER =
            Pattern.compile("(?:[0-9]{3,4})?[室的家]{0,2}(?:[,。 ].*?)?" + NEIGHBOUR + "(?![都也])");

    private static final TextPattern SOURCE_BEFORE = TextPattern.compile("(?:" + NEIGHBOUR + "|投诉|举报)[^,。 ]*$");

    /** Matches the flat that a resident names after their own, where the problem comes from: 我住502 是602. */
    private static final TextPattern OTHER_FLAT = TextPattern.compile(
            "[我俺](?:家?[住是在]|家|屋里)[^, ]{0,14}[0-9]{3}室?的?[, ]*(?:(?:[^, ]{1,2}的|声音)?(?:就|应该|可能|好像|估计|大概|多半|肯定)?是(?:我?家?(?:楼[上下]|头顶上?)|隔壁|对门)?|(?:楼[上下]|隔壁|对门)(?=.{3,8}(?:吵|噪音)))"
                    + "的?([0-9]{1,2}0[1-9])[室家的]{0,2}(?:[, 。!]|$|[弄搞闹敲]的|[^也都被嫌说]{0,4}(?:吵|噪音))");

    /** Points at a neighbour's flat from one's own, whatever the trouble is: 就我头顶那家, 902隔壁. */
    private static final TextPattern NEXT_DOOR =
            TextPattern.compile("(?:楼[上下]|头顶上?|正?[上下][方面头]|隔壁|对门)的?那[家户]|[0-9]{3}室?的?(?:隔壁|对门)(?![都也])");

    /** An introduction ends with the address. In 我家302漏水, the trouble is there. */
    private static final Pattern END_OF_INTRODUCTION =
            Pattern.compile("室?(?:(" + SideAddress.RESIDENT_WORDS + ")|的?(?:[,。;! ]|" + SideAddress.NOTICES + "))");

    /** What stands between the introduction and another flat, if the trouble is the writer's own or that flat only a contact. */
    private static final TextPattern OWN_TROUBLE =
            TextPattern.compile("[我俺]们?家|厨房|卫生间|厕所|卧室|客厅|天花板|钥匙|电话|(?:[问找和跟了费][过了]?|联系|[a-z])$");

    /** Damage that a neighbour has done to 我家 is repaired there. */
    private static final Pattern FAULT_THERE =
            Pattern.compile("[室家的]{0,2}+(?![^,。 ]*[我俺]们?家|[^,。 ]{0,4}(?:[也说]|没事|没人|正常|有[水电气][,。 ]))\\p{IsHan}{2}");

    private NoiseSource() {}

    /** Replaces the resident's own floor and room with those of the source, which are empty if she does not name them. */
    static PlaceParts locate(PlaceParts parts, String text) {
        Matcher other = OTHER_FLAT.matcher(text);
        if (other.find()) {
            return parts.withFloorAndRoom("", other.group(1));
        }
        if (!isNoiseFromElsewhere(text)) {
            return flatAfterIntroduction(text)
                    .map(room -> parts.withFloorAndRoom("", room))
                    .orElse(parts);
        }
        List<MatchResult> doors = DOOR.matcher(text).results().toList();
        List<MatchResult> sources =
                doors.stream().filter(door -> !isOwn(door, text)).toList();
        return sources.size() == doors.size() ? parts : parts.withFloorAndRoom(first(sources, 2), first(sources, 1));
    }

    /** Finds the flat of any trouble that somebody reports after giving their own: 101居民，发现401室的水表漏水. */
    private static Optional<String> flatAfterIntroduction(String text) {
        List<MatchResult> rooms = DOOR.matcher(text)
                .results()
                .filter(door -> door.group(1) != null && !door.group(1).endsWith("00"))
                .toList();
        if (rooms.size() < 2 || !isIntroduction(rooms.get(0), text)) {
            return Optional.empty();
        }
        String gap = text.substring(rooms.get(0).end(), rooms.get(1).start());
        return Optional.of(rooms.get(1))
                .filter(room -> !REPAIR.occursIn(gap) && !FITTINGS.occursIn(gap) && !OWN_TROUBLE.occursIn(gap))
                .filter(room -> FAULT_THERE.matcher(text.substring(room.end())).lookingAt())
                .map(MatchResult::group);
    }

    private static boolean isIntroduction(MatchResult room, String text) {
        String before = text.substring(0, room.start());
        Matcher end = END_OF_INTRODUCTION.matcher(text.substring(room.end()));
        return end.lookingAt()
                && !REPAIR.occursIn(before)
                && (OWN_BEFORE.occursIn(before) || (end.group(1) != null && !SOURCE_BEFORE.occursIn(before)));
    }

    private static boolean isNoiseFromElsewhere(String text) {
        return (NOISE.occursIn(text) || NEXT_DOOR.occursIn(text))
                && !REPAIR.occursIn(text)
                && (ANY_NEIGHBOUR.occursIn(text) || !FITTINGS.occursIn(text));
    }

    private static boolean isOwn(MatchResult door, String text) {
        String before = text.substring(0, door.start());
        return OWN_BEFORE.occursIn(before)
                || (isIntroduction(door, text) && flatAfterIntroduction(text).isPresent())
                || (OWN_AFTER.matcher(text.substring(door.end())).lookingAt() && !SOURCE_BEFORE.occursIn(before));
    }

    private static String first(List<MatchResult> doors, int group) {
        return doors.stream()
                .flatMap(door -> Optional.ofNullable(door.group(group)).stream())
                .findFirst()
                .orElse("");
    }
}
