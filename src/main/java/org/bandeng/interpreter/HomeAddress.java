package org.bandeng.interpreter;

import java.util.List;
import java.util.Optional;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.nlu.place.PlaceReading;
import org.jspecify.annotations.Nullable;

/**
 * A resident's home address.
 *
 * @param name includes the room, if it is known
 */
public record HomeAddress(Place place, String name, PlaceDirectory directory) {

    /** Matches locations that belong to no unit, such as 3号楼西头墙角, 5号楼和6号楼当中 or 6号楼地库, and shops and grounds. */
    private static final TextPattern OUTDOORS = TextPattern.compile(
            "(?:楼|栋|幢|座)[^，,。]{0,3}(?:[东西南北]头|[东西南北前后外侧背]面|[东西南北][侧边]|墙角|后身|门前|下面|下边|底下|房檐|楼前|楼后|外墙|楼下|门口|旁边|边上|中间|当中|之间|对面|附近|背后|后头|前头|空地|跟前|[前后外]边|底商|门市|门面|商铺|垃圾[桶箱站]|(?<![电线管])路)|[号栋幢]楼下(?!水)|(?:号楼|[栋幢])(?:[前后旁](?![天来两几些半阵段])|.{0,3}(?:草[坪地]|绿化带|花坛|井盖))|地库|车库|车位|停车场|车棚|充电[棚桩站]"
                    + "|店|商铺|[餐饭茶]馆|棋牌室|麻将馆|超市|工地|[前后]院|路灯|草[坪地]|绿化带|[大小棵的]树");

    /** Who is disturbed does not say where the cause is: 吵得整栋楼睡不着. */
    private static final TextPattern WHOLE_BUILDING = TextPattern.compile(
            "(?<!不是|得|影响)(?:[全整]一?[个座]?(?:[栋幢楼]|[0-9一二三四五六七八九十]{1,3}(?:号楼|[栋幢]))|(?:所有|[每各]个?)单元|[两三几]个单元都)"
                    + "(?![道梯层]|楼?的?(?:[就只人]|业主|居民|都?能?[听闻]))");

    private static final TextPattern IN_THE_OPEN =
            TextPattern.compile("乱停|违停|[有辆汽轿货]车.{0,2}[堵挡停占]|僵尸车|[外围]墙|路[面边]|井盖|花坛|摆摊|广场舞");

    private static final TextPattern INDOORS = TextPattern.compile("楼[道梯里上]|电梯|单元|走廊|[门大]厅|[我俺]们?家|[家屋]里|[渗漏]");

    private static final TextPattern AT_HOME =
            TextPattern.compile("(?<!不是)[我咱俺]们?家(?!的?车位)|(?<![妈爸人居儿子友他她])家(?:里|门口)|我们楼|我们单元|我住的");

    /**
     * Creates the address of a room at a place.
     *
     * @param id null if the place is unknown
     * @return empty if the place is unknown or no longer in the directory
     */
    public static Optional<HomeAddress> at(@Nullable PlaceId id, String room, PlaceDirectory placeDirectory) {
        return id == null
                ? Optional.empty()
                : placeDirectory.place(id).map(place -> new HomeAddress(place, place.nameWith(room), placeDirectory));
    }

    public Candidate candidate() {
        return new Candidate(String.valueOf(place.id().value()), name);
    }

    /**
     * Resolves the place in a text using the resident's address. 我家 means their home. So does an ambiguous building or unit if
     * one of the candidates contains their home.
     */
    static PlaceMatch match(String words, PlaceReading reading, @Nullable HomeAddress homeAddress) {
        if (!isOutdoors(words) && !(reading.places().size() == 1 && needsNoUnit(words))) {
            return matchUsingHome(words, reading, homeAddress);
        }
        // 3号楼后面 is not the flat of somebody who lives in 3号楼.
        boolean named = reading.places().size() == 1 && !AT_HOME.occursIn(words);
        return (named ? match(reading) : matchUsingHome(words, reading, homeAddress)).outdoors();
    }

    public static boolean isOutdoors(String words) {
        return OUTDOORS.occursIn(words);
    }

    /** Returns whether a problem concerns a whole building or lies outside it. */
    public static boolean needsNoUnit(String words) {
        return WHOLE_BUILDING.occursIn(words)
                || ((isOutdoors(words) || IN_THE_OPEN.occursIn(words)) && !INDOORS.occursIn(words));
    }

    private static PlaceMatch matchUsingHome(String words, PlaceReading reading, @Nullable HomeAddress homeAddress) {
        if (homeAddress == null) {
            return match(reading);
        }
        return AT_HOME.occursIn(words) || !reading.places().isEmpty()
                ? homeAddress.resolve(words, reading)
                : match(reading);
    }

    private PlaceMatch resolve(String words, PlaceReading reading) {
        boolean nothing = reading.places().isEmpty() && !reading.named();
        boolean half = reading.places().size() > 1
                || (reading.places().size() == 1 && reading.places().get(0).kind() == Place.Kind.BUILDING);
        boolean around = reading.places().stream().anyMatch(each -> directory.isWithin(place, each));
        boolean athome = nothing && AT_HOME.occursIn(words);
        if (!athome && !(half && around)) {
            return match(reading);
        }
        String said = nothing || reading.detail().isEmpty() ? name : reading.nameOf(place);
        return new PlaceMatch(List.of(new Candidate(String.valueOf(place.id().value()), said)), true, true);
    }

    /** Converts recognized places to the type that dialogs use. */
    static PlaceMatch match(PlaceReading reading) {
        List<Candidate> candidates = reading.places().stream()
                .map(place -> new Candidate(String.valueOf(place.id().value()), reading.nameOf(place)))
                .toList();
        boolean wide = reading.written().inside().isEmpty()
                && reading.places().stream().anyMatch(place -> place.kind() == Place.Kind.COMPOUND);
        boolean complete =
                reading.places().size() == 1 && !wide && reading.places().get(0).kind() != Place.Kind.BUILDING;
        return new PlaceMatch(candidates, complete, reading.named(), wide);
    }

    /** The room, such as 501; empty if it is not known. */
    public String room() {
        return name.startsWith(place.fullName())
                ? name.substring(place.fullName().length()).strip()
                : "";
    }
}
