package org.bandeng.community;

import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.spreadsheet.CellText;

/** A line of work. Staff keep their office's own titles, and the words of a title tell its trades. */
public enum Trade {
    ELECTRICIAN("电工 水电 强电 强弱电 电气 配电 机电 电力 电路 照明 高压"),
    PLUMBER("水暖 水电 水工 管道 管工 疏通 排水 暖通 供水 水泵 水管"),
    HEATING("水暖 暖通 供暖 供热 锅炉 司炉 换热"),
    LIFT_MECHANIC("电梯"),
    ELECTRONICS("弱电 智能化 门禁"),
    CLEANER("保洁 清洁 环卫 卫生 环境 清运 清扫 垃圾 消杀 爱卫"),
    GARDENER("绿化 园林 园艺 园丁 花工 花木 绿植 环境"),
    GUARD("保安 秩序 安保 门卫 门岗 巡逻 护卫 安管 保卫 安防 协管 治保 治安 护管"),
    FIRE_WARDEN("消防 消控 安全 监控 中控"),
    PARKING("车管 车场 停车 车辆 车库 看车 车棚"),
    STEWARD("管家 楼管 楼栋管理 楼宇管理 物管员 物业管理员 物业助理 片区专员"),
    GRID_WORKER("网格 包片 片长"),
    MEDIATOR("调解 调委 民调 综治 矛盾 纠纷"),
    INSPECTOR("城管 城建 执法 违建 装修 装管"),
    RECEPTION("客服 前台 接待 客户"),
    CASHIER("收费 收银 催费"),
    /** This and the following count only for a title that names none of the above. */
    REPAIRER("维修 修理 工程 技工 技术 技师 维保 机修 检修 修缮 房修 综修 万能工 杂工 设备 设施 土建 木工 瓦工 泥工 泥水 漆工 焊工 门窗 开锁 防水"),
    SOCIAL_WORKER("社工 社区工作 社会工作 民政 社保 医保 劳动保障 便民"),
    MANAGER("经理 项目负责 项目主管 物业主管 物业主任 管理处主任");

    private static final Pattern SUPERIOR = Pattern.compile("经理|主管|主任|总监|领班|负责人|[部队班组科格]长");
    private static final Pattern CLERK = Pattern.compile("文员|内勤|会计|出纳|财务|人事|行政|[仓库]管员?(?!理)|资料员|采购");

    /** These only contain the word of a trade. A 红管家 is a volunteer, whom the routing names by that title. */
    private static final Pattern MISLEADING =
            Pattern.compile("红管家|卫生(?:健康|计生|服务|站)|计生卫生|(?<=弱电)工|(?<=保障|社保|民政|计生)协管|(?<=[分主])管(?=工)");

    /** The compounds in a title's brackets say where somebody works: 综合维修（电力小区）. */
    private static final Pattern COMPOUND =
            Pattern.compile("(?<=[(·])[^(·)]{1,20}(?:小区|社区|家属[院楼]|花园|家园|公寓|新村|宿舍|苑)(?=[·)])");

    private static final Pattern ALL_ROUND = Pattern.compile("综合维修|万能工");

    private final String words;

    Trade(String words) {
        this.words = words;
    }

    /** Returns the trades of a title: two for 水电工, and none for 会计. */
    public static Set<Trade> of(String title) {
        String plain = MISLEADING
                .matcher(COMPOUND.matcher(CellText.fold(title)).replaceAll(" "))
                .replaceAll(" ");
        Set<Trade> trades = EnumSet.noneOf(Trade.class);
        for (Trade trade : values()) {
            if ((trades.isEmpty() || !trade.isGeneral())
                    && Stream.of(trade.words.split(" ", -1)).anyMatch(plain::contains)) {
                trades.add(trade);
            }
        }
        if (ALL_ROUND.matcher(plain).find()) {
            trades.add(REPAIRER);
        }
        if (CLERK.matcher(plain).find()) {
            trades.retainAll(Set.of(RECEPTION, CASHIER));
        }
        // A 电梯安全员 sees to the safety of lifts only, and a 车场收费员 takes only parking fees.
        if (trades.contains(LIFT_MECHANIC) && !plain.contains("消")) {
            trades.remove(FIRE_WARDEN);
        }
        if (trades.contains(PARKING)) {
            trades.remove(CASHIER);
        }
        return trades;
    }

    /** Whether a title is that of somebody who leads a trade, and is asked after its workers. */
    public static boolean isSuperior(String title) {
        return SUPERIOR.matcher(title).find();
    }

    public boolean isGeneral() {
        return compareTo(REPAIRER) >= 0;
    }
}
