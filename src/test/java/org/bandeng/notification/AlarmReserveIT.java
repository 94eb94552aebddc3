package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What reaches a repairer for whom no template can be used. */
@Tag(Tags.SLOW)
class AlarmReserveIT extends TownStories {

    private static final String FIRE = "4号楼1单元着火了";

    @BeforeEach
    void templatesAreRefused() {
        weChat.answers(UrgentDeliveryIT.TEMPLATE, 43101, "user refuse to accept the msg");
        program.bean(MessageQuota.class)
                .recordConsent(new ResidentId(Long.parseLong(idOf(fitterZhao))), "TEMPLATE_work", false)
                .block();
    }

    @Test
    void aTapDoesNotSpendTheLastMessage() {
        List<TicketNumber> repairs = repairs(6);
        assertThat(pushes()).hasSize(4);
        taps(fitterZhao, "编号 " + repairs.get(0), "接单");
        assertThat(pushes()).hasSize(4).last().asString().contains("回一句话");
        clock.goOn(Duration.ofMinutes(2));

        TestResident.of(program).says(FIRE);

        assertThat(pushes()).hasSize(5).last().asString().contains("着火了");
    }

    @Test
    void followUpsLeaveTheLastMessage() {
        TestResident flooded = TestResident.of(program);
        flooded.says("3号楼1单元501水管爆了，水止不住");
        List.of("客厅全是水", "流到楼下了", "阀门拧不动", "地板都泡了", "门开着").forEach(flooded::says);
        assertThat(pushes()).hasSize(4);

        TestResident.of(program).says(FIRE);

        assertThat(pushes()).hasSize(5).last().asString().contains("着火了", "回一句话");
        fitterZhao.says("在");
        assertThat(pushes()).hasSize(6).last().asString().contains("地板都泡了", "门开着");
    }

    @Test
    void aDoubtfulDangerLeavesTheLastMessage() {
        repairs(4);
        assertThat(pushes()).hasSize(4);
        livingAt("5号楼3单元201").says("楼下烧烤摊天天冒烟没人管");
        clock.goOn(Duration.ofMinutes(3));
        hears(convenor, "可能有危险");
        assertThat(pushes()).hasSize(4);

        TestResident.of(program).says(FIRE);

        assertThat(pushes()).hasSize(5).last().asString().contains("着火了");
        fitterZhao.says("在");
        assertThat(pushes().get(5)).startsWith("有居民可能有危险");
    }

    @Test
    void aHeldAlertNamesThePresentAssignee() throws Exception {
        program.rows("delete from service_window where resident_id = " + idOf(convenor));
        TicketNumber fire = TestResident.numberIn(TestResident.of(program).says("5号楼1单元着火了"));
        await().until(() -> !program.rows(
                        "select 1 from delivery where status = 'held' and resident_id = " + idOf(convenor))
                .isEmpty());
        sends("/inbox/tickets/" + fire, "/dispatch", "assignee=" + staffId("陈秀英"));

        convenor.says("在");

        assertThat(hears(convenor, "有急事")).contains("已经派给陈秀英").doesNotContain("赵师傅");
    }

    @Test
    void aHeldAlarmComesBeforeOneSummary() {
        program.rows("delete from service_window where resident_id = " + idOf(fitterZhao));
        List<TicketNumber> repairs = repairs(6);
        TicketNumber fire = TestResident.numberIn(TestResident.of(program).says(FIRE));
        await("passed on")
                .until(() -> !staffId("赵师傅")
                        .equals(String.valueOf(
                                program.value("select coalesce(assignee_id, 0) from ticket where urgent"))));
        assertThat(pushes()).isEmpty();

        fitterZhao.says("在");

        List<String> pushes = pushes();
        assertThat(pushes).hasSize(2);
        assertThat(pushes.get(0)).contains("编号 " + fire, "着火", "4号楼1单元");
        assertThat(pushes.get(1))
                .contains(repairs.stream().map(each -> "编号 " + each).toList());
        fitterZhao.says("接单 " + repairs.get(3));
        assertThat(ticket(repairs.get(3)).status()).isEqualTo(TicketStatus.ACCEPTED);
    }

    @Test
    void whatOverflowsASummaryFollowsOnce() {
        program.rows("delete from service_window where resident_id = " + idOf(fitterZhao));
        List<TicketNumber> repairs = repairs(12);
        assertThat(pushes()).isEmpty();

        fitterZhao.says("在");

        String all = String.join("\n", pushes());
        repairs.forEach(each -> assertThat(all).containsOnlyOnce("编号 " + each));
    }

    private static List<TicketNumber> repairs(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> TestResident.of(program).reports("3号楼2单元%d0%d我家厨房水龙头坏了".formatted(i / 2 + 1, i % 2 + 1)))
                .toList();
    }

    /** Returns what the repairer has got, once nothing more is under way. */
    private static List<String> pushes() {
        await().until(() -> program.rows(
                        "select 1 from delivery where status in ('pending', 'sending') and resident_id = "
                                + idOf(fitterZhao))
                .isEmpty());
        return weChat.pushesTo(fitterZhao.openId());
    }
}
