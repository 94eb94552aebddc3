package org.bandeng.ticket.routing;

import static org.bandeng.community.Trade.CASHIER;
import static org.bandeng.community.Trade.CLEANER;
import static org.bandeng.community.Trade.ELECTRICIAN;
import static org.bandeng.community.Trade.ELECTRONICS;
import static org.bandeng.community.Trade.FIRE_WARDEN;
import static org.bandeng.community.Trade.GARDENER;
import static org.bandeng.community.Trade.GRID_WORKER;
import static org.bandeng.community.Trade.GUARD;
import static org.bandeng.community.Trade.HEATING;
import static org.bandeng.community.Trade.INSPECTOR;
import static org.bandeng.community.Trade.LIFT_MECHANIC;
import static org.bandeng.community.Trade.MANAGER;
import static org.bandeng.community.Trade.MEDIATOR;
import static org.bandeng.community.Trade.PARKING;
import static org.bandeng.community.Trade.PLUMBER;
import static org.bandeng.community.Trade.RECEPTION;
import static org.bandeng.community.Trade.REPAIRER;
import static org.bandeng.community.Trade.SOCIAL_WORKER;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.community.Trade;
import org.bandeng.dialog.HomeRepair;
import org.bandeng.nlu.MatterKind;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.question.EverydayQuestions;
import org.bandeng.ticket.Level;
import org.jspecify.annotations.Nullable;

/**
 * A row of 谁管哪类事: a category, or the part of one that another trade does.
 *
 * @param id the category, with the part after a slash
 * @param words what tells the part from the rest of its category; null for that rest
 * @param trades who usually does it at the level, the best first
 */
public record RequestKind(String id, @Nullable Predicate<String> words, Level level, List<Trade> trades) {

    private static final String POWER = "[停没断漏来供用有无通]电|跳闸|电[表路线闸压箱缆]|配电|插座|空开|空气开关|短路|线路|保险丝";

    /** Any emergency can happen in or beside a lift. The mechanic comes first only if the lift itself is the danger. */
    private static final String LIFT_FAULT = "(?:困(?!难)|[关卡锁夹][在到进]|[掉坠]).{0,16}电梯"
            + "|电梯.{0,16}(?:困(?!难)|关[人住在了着]|[卡夹坠]|下[滑掉]|冲顶|失控|故障|坏|不动|停[了在电住]|[出打开]不)";

    /** A complaint that names the manager stays with the community. */
    private static final String ABOUT_STAFF = "(?s)^(?!.*(?:经理|主任)).*(?:保安|门卫|门岗|保洁|管家|客服|前台|师傅|维修工|收费员|人员|员工)";

    private static final String BILLING = "多[扣收算交缴]|[扣收算交缴]错|重复[扣收交缴]|[扣收交缴]了两|账单|[发开]票|收据|退[费款]|押金";

    /** Whoever accuses, names a superior or turns to the community disputes more than a bill. */
    private static final Pattern BEYOND_A_BILL = Pattern.compile("投诉|举报|经理|主任|社区|居委");

    /** The category of everything about the property company. */
    public static final String COMPANY_CATEGORY = "property-mgmt";

    private static final RequestKind ABOUT_ITS_STAFF =
            part("property-mgmt/staff", ABOUT_STAFF, Level.COMMUNITY, MANAGER);
    private static final RequestKind WRONG_BILL =
            part("property-mgmt/fees", BILLING, Level.COMMUNITY, CASHIER, RECEPTION, MANAGER);
    static final RequestKind COMPLAINT = whole(COMPANY_CATEGORY);

    /** A fire or a casualty needs whoever is nearest, whatever has caused it. */
    private static final Pattern RESCUE = Pattern.compile("[着起失明]火|火[灾苗]|[冒浓黑]烟|烧[起着]|自燃|爆炸|[晕昏]|[摔跌]倒|倒[地在]|流血|中毒");

    private static final RequestKind OTHER_EMERGENCY =
            whole("emergency", GUARD, FIRE_WARDEN, REPAIRER, ELECTRICIAN, PLUMBER);

    /** Its trade is that of a community without a property office. Where there is one, {@link EnquiryRoutes} sends it there. */
    static final RequestKind PROPERTY_ENQUIRY = new RequestKind(
            EnquiryRoutes.CATEGORY + "/property",
            EverydayQuestions::isPropertyBusiness,
            Level.COMMUNITY,
            List.of(SOCIAL_WORKER));

    private static final List<RequestKind> USUAL = List.of(
            whole("lighting", ELECTRICIAN, REPAIRER),
            part("water-power-gas-heating/power", POWER, ELECTRICIAN, REPAIRER),
            part("water-power-gas-heating/heating", "暖|供热", HEATING, PLUMBER, REPAIRER),
            whole("water-power-gas-heating", PLUMBER, REPAIRER, HEATING),
            part("road-drainage/drains", "水|堵|管道|马桶|地漏|化粪|疏通|[返反]味", PLUMBER, REPAIRER),
            whole("road-drainage", REPAIRER, PLUMBER),
            whole("elevator", LIFT_MECHANIC, REPAIRER, ELECTRICIAN),
            whole("facilities", REPAIRER, PLUMBER, ELECTRICIAN),
            whole(HomeRepair.CATEGORY, REPAIRER, PLUMBER, ELECTRICIAN),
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
            part("pets/mess", "屎|粪|尿|[大小便]便|排泄", Level.BUILDING, CLEANER),
            whole("pets", GUARD),
            ABOUT_ITS_STAFF,
            WRONG_BILL,
            COMPLAINT,
            new RequestKind("neighbour-dispute", null, Level.BUILDING, List.of(MEDIATOR)),
            new RequestKind("illegal-building", null, Level.COMMUNITY, List.of(INSPECTOR, GRID_WORKER)),
            PROPERTY_ENQUIRY,
            new RequestKind(EnquiryRoutes.CATEGORY + "/community", null, Level.COMMUNITY, List.of(SOCIAL_WORKER)),
            part("emergency/lift", LIFT_FAULT, LIFT_MECHANIC, REPAIRER, GUARD, ELECTRICIAN, PLUMBER),
            part("emergency/power", POWER, ELECTRICIAN, REPAIRER, GUARD, PLUMBER),
            part("emergency/pipes", "水管|爆管|[漏跑]水|[燃煤暖然]气", PLUMBER, HEATING, REPAIRER, GUARD, ELECTRICIAN),
            OTHER_EMERGENCY);

    private static final Map<String, List<RequestKind>> BY_CATEGORY =
            USUAL.stream().collect(Collectors.groupingBy(kind -> categoryOf(kind.id)));

    private static RequestKind whole(String category, Trade... trades) {
        return new RequestKind(category, null, Level.COMPOUND, List.of(trades));
    }

    private static RequestKind part(String id, String words, Trade... trades) {
        return part(id, words, Level.COMPOUND, trades);
    }

    private static RequestKind part(String id, String words, Level level, Trade... trades) {
        return new RequestKind(id, Pattern.compile(words).asPredicate(), level, List.of(trades));
    }

    /** Returns the parts of a category, and then its rest. An office's own script is one kind without a usual trade. */
    public static List<RequestKind> in(String category) {
        return BY_CATEGORY.getOrDefault(category, List.of(whole(category)));
    }

    /** Returns whether a repairer is among those who usually do it. A kind without a usual trade may be a repair too. */
    public static boolean mayBeRepair(String category, String summary) {
        List<Trade> usual = of(category, summary).trades;
        return usual.isEmpty() || usual.contains(REPAIRER);
    }

    static RequestKind of(String category, String summary) {
        return in(category).stream()
                .filter(kind -> kind.words == null || kind.words.test(summary))
                .findFirst()
                .orElseThrow();
    }

    /** Returns whether words about the company dispute a bill and nothing else. */
    static boolean isOnlyBill(String summary) {
        MatterKind learned = MatterKind.of(summary, new TextAnalyses());
        RequestKind named = of(COMPANY_CATEGORY, summary);
        return (named.isWrongBill() || (learned == MatterKind.BILL && !named.isAboutStaff()))
                && !learned.isPrivate()
                && !BEYOND_A_BILL.matcher(summary).find();
    }

    boolean isWrongBill() {
        return id.equals(WRONG_BILL.id);
    }

    boolean isAboutStaff() {
        return id.equals(ABOUT_ITS_STAFF.id);
    }

    /** Returns the row for an emergency in this kind. The ordinary row may name people who cannot help in one. */
    RequestKind asEmergency(String summary) {
        RequestKind told = of(OTHER_EMERGENCY.id, summary);
        boolean trapped = told.trades.contains(LIFT_MECHANIC) && summary.contains("困");
        if (!trapped && RESCUE.matcher(summary).find()) {
            return OTHER_EMERGENCY;
        }
        return in(OTHER_EMERGENCY.id).stream()
                .filter(row -> told.words == null && trades.indexOf(row.trades.get(0)) == 0)
                .findFirst()
                .orElse(told);
    }

    static String categoryOf(String id) {
        return id.split("/", -1)[0];
    }
}
