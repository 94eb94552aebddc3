package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.community.PlaceRepository;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Test;

/** An alarm never waits for its estate, and never goes to one by a guess alone. */
class EstateAlarmsIT extends EstateStories {

    @Test
    void anAlarmNeverWaitsForItsEstate() {
        assertTalks("""
                6号楼着火了 好大的烟 | ?6号楼 | 是哪个小区
                6号楼着火了 好大的烟 / 金水湾 | 金水湾6栋 | 金水湾6栋
                6号楼着火了 好大的烟 / 金水湾 火越来越大了 快来人 | 金水湾6栋 | 金水湾6栋
                6号楼着火了 好大的烟 / 金水 | ?金水6号楼 | 金水湾、金水苑
                6号楼着火了 好大的烟 / 2单元 / 北苑 | 石油北苑6号楼2单元 | 石油北苑6号楼2单元
                着火了 | ? | 是哪个小区
                着火了 / 6号楼 | ?6号楼 | 是哪个小区
                着火了 / 6号楼 / 南苑 | 石油南苑6号楼 | 石油南苑6号楼
                着火了 / 金水湾 | 金水湾 | 楼号
                着火了 / 金水湾 / 6号楼 | 金水湾6栋 | 金水湾6栋
                6号楼2单元 / 着火了 | ?6号楼2单元 | 是哪个小区
                金水湾着火了 | 金水湾 | 楼号
                朝阳小区A区A5栋着火了 | 朝阳小区A区A5栋 | 朝阳小区A区A5栋
                车棚着火了 | ?车棚 | 是哪个小区
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 对，我们跑到对面紫薇花园小区了 | 石油北苑5号楼 | 119
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 不对，还有人晕倒了 | 石油北苑5号楼 | 120
                A5着火了 | 朝阳小区A区A5栋 | 朝阳小区A区A5栋
                B2着火了 / 朝阳 / B区 | 朝阳小区B区B2栋 | 朝阳小区B区B2栋
                金水湾对面那个小区着火了 5号楼 | ?5号楼 | 是哪个小区
                我住金水湾3栋1单元301 / 20号楼着火了 | 石油北苑20号楼 | 对吗
                我住石油北苑6号楼1单元301 / 5号楼着火了 | 石油北苑5号楼 | 地点记的是石油北苑5号楼，对吗
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 是 | 石油北苑5号楼 | 119
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 不是 | ?5号楼 | 是哪个小区
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 不是，是金水湾 | 金水湾5栋 | 金水湾5栋
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 是金水湾5号楼着火了 | 金水湾5栋 | 金水湾5栋
                我住石油北苑6号楼1单元301 / 着火了 | 石油北苑6号楼1单元301 | 对吗
                我住石油北苑6号楼1单元301 / 着火了 / 不对 / 金水湾5栋 | 金水湾5栋 | 金水湾5栋
                我住石油北苑6号楼1单元301 / 金水着火了 | ?金水 | 金水湾、金水苑
                我住石油北苑6号楼1单元301 / 金水湾20号楼着火了 | 金水湾（20号楼） | 金水湾（20号楼）
                我住石油北苑6号楼1单元301 / 紫薇阁B座着火了 | ?紫薇阁B座 | 编号
                6号楼着火了 / 我儿子在金水湾值班 马上回来 | ?6号楼 | 119
                6号楼着火了 / 我们在金水湾 快点 | 金水湾6栋 | 金水湾6栋
                6号楼着火了 / 烧的是化肥 | ?6号楼 | 119
                我住石油北苑20号楼，金水湾5号楼着火了 | 金水湾5栋 | 金水湾5栋
                我住石油北苑6号楼1单元301 / 我妈晕倒了 / 对，我在御景湾上班，马上回去 | 石油北苑6号楼1单元301 | 120
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 我已经躲进金水湾了 | 石油北苑5号楼 | 119
                我住石油北苑6号楼1单元301 / 朝阳的卧室着火了 | 石油北苑6号楼1单元301 | 对吗
                我住石油北苑6号楼1单元301 / 着火了 / 金水湾 | 金水湾 | 楼号
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 不是这个小区，是对面的 | ?5号楼 | 是哪个小区
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 不是石油北苑 | ?5号楼 | 是哪个小区
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 紫薇苑5号楼 | ?紫薇苑5号楼 | 紫薇苑5号楼
                我住石油北苑6号楼1单元301 / 5号楼着火了 / 不是，是7号楼 | 石油北苑7号楼 | 石油北苑7号楼
                There is a fire in building 6 | ?6号楼 | Which estate
                There is a fire in building 6 / Jinshuiwan | 金水湾6栋 | 金水湾
                """);
    }

    @Test
    void aSecondDangerDoesNotMoveTheFirst() {
        TestResident stranger = TestResident.of(program);
        stranger.says("6号楼着火了");
        stranger.says("3号楼也着火了");
        TestResident neighbour = livingAt("石油北苑6号楼1单元301");
        neighbour.says("5号楼着火了");
        neighbour.says("金水湾3号楼有人晕倒了");

        assertThat(placesOf(stranger)).containsExactly("?3号楼", "?6号楼");
        assertThat(placesOf(neighbour)).containsExactly("金水湾3栋", "石油北苑5号楼");
    }

    @Test
    void nobodyIsReleasedWhileTheEstateIsUnknown() {
        TestResident guard = linked("北保安");
        TestResident resident = livingAt("石油北苑6号楼1单元301");
        resident.says("5号楼着火了");

        resident.says("不是");

        assertThat(written(guard)).isNotEmpty().noneMatch(text -> text.contains("不用去"));
    }

    @Test
    void theAreasDutyHearsFirstAndTheEstatesAfterTwoMinutes() {
        TestResident duty = linked("值班员");
        TestResident rightGuard = linked("金保安");
        TestResident otherGuard = linked("北保安");
        TestResident guardWithoutBuilding = linked("新保安");
        TestResident resident = TestResident.of(program);

        resident.says("6号楼1单元502着火了 我老伴还在里面");
        assertThat(hears(duty, "还不知道在哪个小区")).contains("6号楼1单元").doesNotContain("502", "老伴");
        assertThat(written(otherGuard)).isEmpty();

        clock.goOn(Duration.ofSeconds(121));
        assertThat(hears(otherGuard, "可能在您负责的小区")).contains("6号楼1单元").doesNotContain("502", "老伴");
        hears(rightGuard, "可能在您负责的小区");

        resident.says("金水湾");
        hears(rightGuard, "金水湾6栋1单元502");
        hears(otherGuard, "您不用去了");
        assertThat(written(guardWithoutBuilding)).isEmpty();
        assertThat(written(rightGuard)).noneMatch(text -> text.contains("不用去"));
    }

    @Test
    void theEstatesDutyHearsAlsoAfterAnAcceptance() throws Exception {
        TestResident guard = linked("北保安");
        TestResident resident = TestResident.of(program);
        TicketNumber number = TestResident.numberIn(resident.says("6号楼着火了 好大的烟"));
        sends("/inbox/tickets/" + number, "/accept");

        resident.says("石油北苑");

        hears(guard, "石油北苑6号楼");
    }

    @Test
    void anAcceptedAlarmReachesAnotherEstateOfTheSameCompany() {
        program.rows("update place set office = '石油北苑物业' where name = '金水湾'");
        program.bean(PlaceRepository.class).invalidateCache();
        TestResident homeGuard = linked("北保安");
        TestResident rightGuard = linked("金保安");
        TestResident resident = livingAt("石油北苑6号楼1单元301");
        resident.says("5号楼着火了");
        hears(homeGuard, "石油北苑5号楼");
        homeGuard.says("接单");

        resident.says("不是，是金水湾");

        assertThat(hears(rightGuard, "在您负责的小区")).contains("金水湾5栋", "北保安已经接单");
    }

    @Test
    void theEstatesHearAtOnceIfTheAreaHasNobody() {
        program.rows("update staff set resident_id = null where role <> 'steward'");
        TestResident guard = linked("北保安");

        assertThat(TestResident.of(program).says("6号楼着火了 好大的烟")).contains("正在发消息");

        hears(guard, "可能在您负责的小区");
    }

    @Test
    void anAlarmPlacedByTheHomeAlsoAlertsTheArea() {
        TestResident duty = linked("值班员");
        TestResident homeGuard = linked("北保安");
        TestResident rightGuard = linked("金保安");
        TestResident resident = livingAt("石油北苑6号楼1单元301");

        resident.says("5号楼着火了");
        hears(homeGuard, "石油北苑5号楼");
        hears(duty, "小区可能不对");

        resident.says("金水湾");
        hears(rightGuard, "金水湾5栋");
        hears(homeGuard, "您不用去了");
    }

    @Test
    void aRepairersWordsAreAboutTheEstateOfTheJob() {
        TestResident.of(program).reports("幸福里3号楼2单元楼道灯坏了");
        hears(fitterZhao, "3号楼2单元");
        fitterZhao.says("接单");

        fitterZhao.says("5号楼着火了 好大的烟");

        assertThat(placesOf(fitterZhao)).containsExactly("幸福里5号楼");
    }

    private static List<String> written(TestResident colleague) {
        return program
                .rows("select content from message where notice like 'work-%' and resident_id = " + idOf(colleague))
                .stream()
                .map(row -> (String) row.get("content"))
                .toList();
    }
}
