package org.bandeng.ticket.routing;

import static org.bandeng.community.Trade.CLEANER;
import static org.bandeng.community.Trade.ELECTRICIAN;
import static org.bandeng.community.Trade.ELECTRONICS;
import static org.bandeng.community.Trade.FIRE_WARDEN;
import static org.bandeng.community.Trade.GARDENER;
import static org.bandeng.community.Trade.GRID_WORKER;
import static org.bandeng.community.Trade.GUARD;
import static org.bandeng.community.Trade.INSPECTOR;
import static org.bandeng.community.Trade.LIFT_MECHANIC;
import static org.bandeng.community.Trade.MEDIATOR;
import static org.bandeng.community.Trade.PARKING;
import static org.bandeng.community.Trade.PLUMBER;
import static org.bandeng.community.Trade.REPAIRER;
import static org.bandeng.community.Trade.SOCIAL_WORKER;
import static org.bandeng.community.Trade.STEWARD;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.community.Trade;
import org.bandeng.ticket.Level;
import org.jspecify.annotations.Nullable;

/**
 * A row of 谁管哪类事: a category, or the part of one that another trade does.
 *
 * @param id the category, with the part after a slash
 * @param words what tells the part from the rest of its category; null for that rest
 * @param trades who usually does it at the level, the best first
 */
public record RequestKind(String id, @Nullable Pattern words, Level level, List<Trade> trades) {

    private static final String POWER = "[停没断漏来供用有无通]电|跳闸|电[表路线闸压箱缆]|配电|插座|空开|空气开关|短路|线路|保险丝";

    private static final List<RequestKind> USUAL = List.of(
            whole("lighting", ELECTRICIAN, REPAIRER),
            part("water-power-gas-heating/power", POWER, ELECTRICIAN, REPAIRER),
            whole("water-power-gas-heating", PLUMBER, REPAIRER),
            part("road-drainage/drains", "水|堵|管道|马桶|地漏|化粪|疏通|[返反]味", PLUMBER, REPAIRER),
            whole("road-drainage", REPAIRER, PLUMBER),
            whole("elevator", LIFT_MECHANIC, REPAIRER, ELECTRICIAN),
            whole("facilities", REPAIRER, PLUMBER, ELECTRICIAN),
            part("ev-charging/conduct", "飞线|[私乱]拉|拉.{0,3}线|楼道|[上进]楼|电梯|[家屋]里|大厅|走廊|占|乱停", GUARD, FIRE_WARDEN),
            whole("ev-charging", ELECTRICIAN, REPAIRER),
            whole("sanitation", CLEANER),
            whole("greening", GARDENER, CLEANER),
            whole("parking", PARKING, GUARD),
            part(
                    "security-fire/devices",
                    "门禁|对讲|刷[卡脸]|人脸|门锁|闭门器|(?:单元门|监控|摄像头).{0,6}(?:坏|[关打锁开]不|故障)",
                    ELECTRONICS,
                    REPAIRER,
                    ELECTRICIAN,
                    GUARD),
            part("security-fire/fire", "消防|火|烟感|喷淋", FIRE_WARDEN, GUARD),
            whole("security-fire", GUARD, FIRE_WARDEN),
            whole("noise", GUARD),
            whole("pets", GUARD),
            new RequestKind("neighbour-dispute", null, Level.BUILDING, List.of(MEDIATOR)),
            new RequestKind("illegal-building", null, Level.COMMUNITY, List.of(INSPECTOR, GRID_WORKER, GUARD, STEWARD)),
            new RequestKind(EnquiryRoutes.CATEGORY, null, Level.COMMUNITY, List.of(SOCIAL_WORKER)),
            part("emergency/lift", "电梯", LIFT_MECHANIC, REPAIRER),
            part("emergency/power", POWER, ELECTRICIAN, REPAIRER),
            part("emergency/pipes", "水管|爆管|[漏跑]水|[燃煤暖然]气", PLUMBER, REPAIRER),
            whole("emergency", GUARD, REPAIRER, ELECTRICIAN, PLUMBER));

    private static final Map<String, List<RequestKind>> BY_CATEGORY =
            USUAL.stream().collect(Collectors.groupingBy(kind -> categoryOf(kind.id)));

    private static RequestKind whole(String category, Trade... trades) {
        return new RequestKind(category, null, Level.COMPOUND, List.of(trades));
    }

    private static RequestKind part(String id, String words, Trade... trades) {
        return new RequestKind(id, Pattern.compile(words), Level.COMPOUND, List.of(trades));
    }

    /** Returns the parts of a category, and then its rest. An office's own script is one kind without a usual trade. */
    public static List<RequestKind> in(String category) {
        return BY_CATEGORY.getOrDefault(category, List.of(whole(category)));
    }

    static RequestKind of(String category, String summary) {
        return in(category).stream()
                .filter(kind ->
                        kind.words == null || kind.words.matcher(summary).find())
                .findFirst()
                .orElseThrow();
    }

    static String categoryOf(String id) {
        return id.split("/", -1)[0];
    }
}
