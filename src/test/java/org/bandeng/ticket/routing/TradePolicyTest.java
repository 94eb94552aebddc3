package org.bandeng.ticket.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bandeng.community.AreaRole;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.PlaceId;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.Workload;
import org.bandeng.support.SampleTown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

class TradePolicyTest {

    private static final String OFFICE = "项目经理 工程主管 电工 水暖工 综合维修 电梯维保 环境主管 保洁员 绿化 秩序员 楼栋管家 客服 会计";

    private final Workload workload = new Workload();
    private final Set<String> unlinked = new HashSet<>();
    private final Map<String, PlaceId> areas = new HashMap<>();
    private String place = "3号楼";

    @ParameterizedTest
    @CsvSource(textBlock = """
            lighting, 楼道灯不亮, 电工
            water-power-gas-heating, 家里跳闸了, 电工
            water-power-gas-heating, 电梯口的水管漏水, 水暖工
            water-power-gas-heating, 水管漏水｜是否停电：没停电｜多久：两天, 水暖工
            water-power-gas-heating, 3号楼 问题：跳闸｜多久：两天, 电工
            road-drainage, 下水道堵了, 水暖工
            road-drainage, 地砖翘了, 综合维修
            elevator, 电梯有异响, 电梯维保
            sanitation, 垃圾没人清, 保洁员
            greening, 树枝挡窗, 绿化
            parking, 车位被占, 秩序员
            ev-charging, 有人飞线充电, 秩序员
            security-fire, 门禁坏了, 综合维修
            noise, 楼上太吵, 楼栋管家
            policy-question, 物业费怎么交, 客服
            emergency, 有人困在电梯里, 电梯维保
            pets, 大厅里有狗屎, 保洁员
            pets, 遛狗不拴绳, 楼栋管家
            property-mgmt, 物业费多扣了, 客服
            property-mgmt, 保安骂人, ''
            property-mgmt, 保安骂人经理也不管, ''
            property-mgmt, 物业态度差, ''
            """)
    void eachRequestGoesToItsTrade(String category, String words, String title) throws IOException {
        assertThat(asked(OFFICE, rules(), category, words)).isEqualTo(title);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            电工 保洁, greening, 保洁
            电工 管家, sanitation, 管家
            电工 环境主管, sanitation, 环境主管
            电工 会计, sanitation, ''
            工程主管 水电工, facilities, 工程主管
            工程主管 水电工, lighting, 水电工
            收费员 客服前台, lighting, ''
            收费员 客服前台 项目经理, sanitation, 项目经理
            弱电工 工程部, lighting, 工程部
            电工 保安, noise, 保安
            书记 网格长 网格员, lighting, 网格员
            网格员 调解委员, neighbour-dispute, 调解委员
            保安 管家 装修管理员 物业网格员, illegal-building, ''
            保安 网格员, illegal-building, 网格员
            红管家 物业维修, sanitation, 物业维修
            """)
    void aMissingTradeHasASubstitute(String titles, String category, String title) throws IOException {
        assertThat(asked(titles, rules(), category, "")).isEqualTo(title);
    }

    @Test
    void aNarrowTitleKeepsToItsWork() throws IOException {
        assertThat(asked("司炉工 管道工", rules(), "water-power-gas-heating", "水特别小")).isEqualTo("管道工");
        assertThat(asked("管道工 司炉工", rules(), "water-power-gas-heating", "暖气不热")).isEqualTo("司炉工");
        assertThat(asked("看车员 门卫班长", rules(), "parking", "车位被占")).isEqualTo("看车员");
        assertThat(asked("看车员 门卫班长", rules(), "emergency", "着火了")).isEqualTo("门卫班长");
        assertThat(asked("电梯安全员 秩序班长", rules(), "security-fire", "灭火器过期")).isEqualTo("秩序班长");
        assertThat(asked("车场收费员 客服 收费员", rules(), "property-mgmt", "物业费多扣了")).isEqualTo("收费员");
    }

    @Test
    void anOfficesOwnRoleComesFirst() throws IOException {
        assertThat(asked(OFFICE, rules().replace("role: 物业维修", "role: 客服"), "lighting", ""))
                .isEqualTo("客服");
    }

    @Test
    void theGridOverridesTheUsualTrade() throws IOException {
        String rules = rules() + "trades: { lighting: [会计师傅], other: [客服], greening: [] }";

        assertThat(asked(OFFICE, rules, "lighting", "")).isEqualTo("会计");
        assertThat(asked(OFFICE, rules, "other", "")).isEqualTo("客服");
        assertThat(asked(OFFICE, rules, "greening", "")).isEmpty();
    }

    @Test
    void aQuestionWithoutAPlaceReachesASocialWorkerWithAnArea() throws IOException {
        place = null;
        areas.put("社工", SampleTown.placeId("3号楼"));

        assertThat(asked("社工", rules(), "policy-question", "高龄津贴没到账")).isEqualTo("社工");
    }

    @Test
    void aQuestionReachesTheFrontDeskOfACompoundWithoutAnOffice() throws IOException {
        place = "老街";

        assertThat(asked("客服 社工", rules(), "policy-question", "物业费怎么交")).isEqualTo("客服");
        assertThat(asked("电工 社工", rules(), "policy-question", "物业费怎么交")).isEqualTo("社工");
    }

    @Test
    void anUnreachableTradeCountsAsMissing() throws IOException {
        unlinked.add("保洁");

        assertThat(asked("物业维修 保洁", rules(), "sanitation", "")).isEqualTo("物业维修");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            emergency, 电梯里电动车着火, 秩序员
            emergency, 电梯口有人晕倒, 秩序员
            emergency, 电梯里有人拿刀, 秩序员
            emergency, 停电了老人摔倒起不来, 秩序员
            emergency, 困在电梯里有人晕倒了, 电梯维保
            emergency, 水管爆了, 水暖工
            elevator, 门打不开, 电梯维保
            elevator, 轿厢冒烟, 秩序员
            sanitation, 垃圾桶着火, 秩序员
            greening, 树砸到人了, 秩序员
            greening, 树压断了电线, 电工
            pets, 狗在咬人, 秩序员
            """)
    void anEmergencyGoesToAResponder(String category, String words, String title) throws IOException {
        assertThat(asked(OFFICE, rules() + "trades: { pets: [客服] }", category, words, true))
                .isEqualTo(title);
    }

    @Test
    void aGuardRespondsBeforeTheFrontDesk() throws IOException {
        assertThat(asked("客服 保安", rules(), "emergency", "电梯困人")).isEqualTo("保安");
    }

    @Test
    void anOfficesOwnRoleKeepsToItsArea() throws IOException {
        areas.put("保安", SampleTown.placeId("2单元"));

        assertThat(asked("保安", rules(), "parking", "")).isEqualTo("保安");
        assertThat(asked("保安", rules().replace("role: 物业维修", "role: 保安"), "parking", ""))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '' | '' | 综合维修
            '' | facilities: [电工] | 电工
            '' | facilities: [] | ''
            '' | facilities: [电工], home-repair: [水暖工] | 水暖工
            for: [facilities], role: 绿化 | '' | 绿化
            for: [facilities], places: [幸福里3号楼], role: 绿化 | facilities: [电工] | 绿化
            for: [facilities, home-repair] | facilities: [电工] | 电工
            for: [home-repair], role: 绿化 | facilities: [电工] | 绿化
            for: [home-repair], places: [幸福里3号楼], role: 绿化 | facilities: [电工] | 绿化
            for: [home-repair], places: [幸福里5号楼], role: 绿化 | facilities: [电工] | 电工
            """)
    void aRepairInAFlatFollowsTheFacilitiesUnlessItIsNamed(String route, String trades, String title)
            throws IOException {
        String first = route.isEmpty() ? "" : "  - { level: compound, %s }\n".formatted(route);
        String rules = rules().replace("routes:\n", "routes:\n" + first) + "trades: { %s }".formatted(trades);

        assertThat(asked(OFFICE, rules, "home-repair", "抽屉坏了")).isEqualTo(title);
    }

    @Test
    void aChoiceWithoutAHolderFallsBack() throws IOException {
        areas.put("客服", SampleTown.placeId("2单元"));

        assertThat(asked(OFFICE, rules() + "trades: { lighting: [客服, 已离职] }", "lighting", ""))
                .isEqualTo("电工");
    }

    @Test
    void lessWorkIsAskedFirst() throws IOException {
        workload.put(7, new StaffId(1));
        assertThat(asked("电工 水电工", rules(), "lighting", "")).isEqualTo("水电工");
        workload.put(7, null);
        assertThat(asked("电工 水电工", rules(), "lighting", "")).isEqualTo("电工");
    }

    @Test
    void aTicketCountsWhileItIsOpened() {
        StaffId first = new StaffId(1);

        assertThat(workload.whileOpening(first, Mono.fromCallable(() -> asked("电工 水电工", rules(), "lighting", "")))
                        .block())
                .isEqualTo("水电工");
        assertThat(workload.of(first)).isZero();
    }

    private static String rules() throws IOException {
        return Files.readString(Path.of("dialogs/office/routing.yaml"));
    }

    private String asked(String titles, String rules, String category, String words) {
        return asked(titles, rules, category, words, category.equals("emergency"));
    }

    private String asked(String titles, String rules, String category, String words, boolean urgent) {
        List<AreaRole> posts = new ArrayList<>();
        for (String title : titles.split(" ", -1)) {
            StaffMember holder = new StaffMember(
                    new StaffId(posts.size() + 1L),
                    unlinked.contains(title) ? "" : "login",
                    title + "师傅",
                    StaffMember.Role.HANDLER,
                    null);
            posts.add(new AreaRole(holder, title, areas.get(title), null, 1, BusinessCalendar.alwaysOpen()));
        }
        Routing routing = RoutingFile.read("routing.yaml", rules, List.of(category, "facilities"), new ArrayList<>());
        RoleAssignments roles = new RoleAssignments(posts, workload, Map.of());
        return new AssignmentPolicy(
                        new Deadlines(routing, BusinessCalendar.alwaysOpen(), ZoneOffset.UTC),
                        SampleTown.DIRECTORY,
                        roles,
                        "居委会",
                        Instant.EPOCH)
                .byRule(new AssignmentPolicy.RoutingCriteria(category, SampleTown.placeId(place), urgent, false, words))
                .map(decision -> decision.assignment().assignee())
                .map(id -> roles.of(id).get(0).role())
                .orElse("");
    }
}
