package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.bandeng.TownStories;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.routing.ReferralService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag(Tags.SLOW)
class StaffTemplatesIT extends TownStories {

    @ParameterizedTest
    @CsvSource({"着火了,【着火】", "厨房一股煤气味,【燃气泄漏】", "救命啊,【救命啊】"})
    void anAlarmNamesHazardAndHome(String words, String hazard) {
        assertThat(templateAfter(livingAt("4号楼1单元601"), words)).contains(hazard + "派给您", "登记住址", "4号楼1单元601");
    }

    @ParameterizedTest
    @CsvSource({"3", "60"})
    void theLatestTicketStandsInForAHome(int minutesLater) {
        TestResident writer = TestResident.of(program);
        hears(fitterZhao, "编号 " + writer.reports("4号楼1单元楼道灯坏了"));
        clock.goOn(Duration.ofMinutes(minutesLater));

        assertThat(templateAfter(writer, "有人晕倒了")).contains("急病", "上次报修：幸福里4号楼1单元");
    }

    @ParameterizedTest
    @CsvSource({"20, 在办的单：幸福里4号楼1单元601", "180, 还没说在哪里"})
    void aRepairersAlarmNamesTheJobInHand(int minutesLater, String place) {
        hears(fitterZhao, "编号 " + livingAt("4号楼1单元601").reports("我家厨房水龙头坏了"));
        aMomentPasses();
        fitterZhao.says("收到");
        clock.goOn(Duration.ofMinutes(minutesLater));

        fitterZhao.says("厨房一股煤气味");

        assertThat(hears(convenor, "【燃气泄漏】")).contains(place);
    }

    @Test
    void aStrangersAlarmSaysThatNoPlaceIsKnown() {
        assertThat(templateAfter(TestResident.of(program), "着火了")).contains("【着火】", "还没说在哪里");
    }

    @Test
    void aFormerAssigneeLearnsNothingPersonal() {
        ResidentId writer = new ResidentId(Long.parseLong(idOf(livingAt("4号楼1单元601"))));
        program.bean(TicketService.class)
                .open(new NewTicket(writer, "emergency", "紧急情况", "我不想活了", "我不想活了", null, "", true), Actor.RESIDENT)
                .block();
        assertThat(hears(fitterZhao, "派给您")).contains("【想轻生】", "登记住址：幸福里4号楼1单元601");

        clock.goOn(Duration.ofMinutes(30));

        assertThat(hears(fitterZhao, "正在叫")).contains("有人需要帮助").doesNotContain("轻生", "单元601");
    }

    private static String templateAfter(TestResident writer, String words) {
        program.rows("delete from service_window where resident_id = " + idOf(fitterZhao));
        writer.says(words);
        return await().until(
                        () -> weChat.postsTo(UrgentDeliveryIT.TEMPLATE, fitterZhao.openId())
                                .toString(),
                        posts -> posts.contains("】派给您"));
    }

    /** The template of an outside party's answer has no field for the place. */
    @Test
    void aTemplateWithoutAFieldForThePlaceCarriesIt() {
        TicketNumber number = livingAt("4号楼1单元601").reports("我家厨房水龙头漏水");
        ReferralService referrals = program.bean(ReferralService.class);
        StaffId fitter = new StaffId(Long.parseLong(staffId("赵师傅")));
        referrals.refer(number, "自来水公司", "请查水压", Duration.ofDays(1), fitter).block();
        program.rows("delete from service_window where resident_id = " + idOf(fitterZhao));

        referrals
                .answer(referrals.of(ticket(number).id()).blockLast().id(), "下午派人", false)
                .block();

        await().untilAsserted(() -> assertThat(weChat.postsTo("/cgi-bin/message/template/send", fitterZhao.openId()))
                .map(Object::toString)
                .anyMatch(body -> body.contains("外单位有答复") && body.contains("4号楼1单元601")));
    }
}
