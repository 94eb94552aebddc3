package org.bandeng.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.LocalDate;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Activities from the founding documents: service days, collections, duty lists, construction and volunteers. */
@Tag(Tags.SLOW)
class ActivityStoriesIT extends TownStories {

    private static final String ACTIVITIES = "/inbox/activities";

    @Test
    void theServiceDayHasSlotsAndRepeatsMonthly() throws Exception {
        TestResident auntLi = livingAt("7号楼1单元101");
        TestResident zhou = livingAt("7号楼1单元102");
        LocalDate day = today().plusDays(5);
        String activity = sends(
                ACTIVITIES,
                "",
                "kind=EVENT",
                "title=便民服务日",
                "place=7号楼",
                "venue=小广场",
                "start=" + day + "T09:00",
                "end=" + day + "T11:00",
                "slots=家电维修 1\n理发 5",
                "monthly=on");
        hears(auntLi, "便民服务日");
        assertThat(auntLi.says("我想修家电")).contains("报上了：便民服务日 家电维修");
        assertThat(taps(zhou, "便民服务日", "家电维修")).contains("候补第 1 位");
        assertThat(auntLi.says("改成理发吧")).contains("报上了：便民服务日 理发");
        hears(zhou, "您排上了");
        assertThat(auntLi.says("那天有事，我去不了了")).contains("取消了");
        clock.becomes(day.minusDays(1) + "T09:01");
        hears(zhou, "提醒您");
        clock.becomes(day + "T09:00");
        assertThat(zhou.says("我到了")).contains("签到了");
        assertThat(page(activity + "/code").select("svg path")).hasSize(1);
        clock.becomes(day + "T11:01");
        hears(zhou, "这次怎么样");
        await("next month's").until(() -> heard(zhou, "activity-slots").size() == 2);
        assertThat(zhou.says("非常满意")).contains("5 分");
        assertThat(page(activity).text()).contains("7号楼1单元102", "到了", "5 分");
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void winterCoatsAreCounted() throws Exception {
        TestResident auntLi = livingAt("8号楼1单元101");
        String activity = sends(
                ACTIVITIES,
                "",
                "kind=COLLECTION",
                "title=冬衣回收",
                "place=8号楼",
                "venue=门卫",
                "start=" + today() + "T10:00",
                "end=" + today().plusDays(3) + "T17:00");
        hears(auntLi, "冬衣回收");
        assertThat(auntLi.says("算我一个，两件棉衣")).contains("报上了");
        assertThat(tries(activity, "/items", "in=5", "out=8")).contains("problem=items");
        sends(activity, "/items", "in=12", "out=5");
        assertThat(page(activity).text()).contains("两件棉衣", "收到 12 件，送出 5 件");
        sends(activity, "/cancel", "reason=下大雪");
        hears(auntLi, "原因：下大雪");
    }

    @Test
    void aMemberTakesSeveralWeekdays() throws Exception {
        TestResident member = livingAt("2号楼1单元101");
        sends(
                ACTIVITIES,
                "",
                "kind=DUTY",
                "title=门岗",
                "place=2号楼",
                "venue=一楼",
                "start=09:00",
                "end=11:00",
                "weekday=1",
                "weekday=2",
                "weekday=4");
        hears(member, "哪天方便");

        assertThat(member.says("周二周四")).contains("每周二、周四");
    }

    @Test
    void theDutyListHasNamesAndASwap() throws Exception {
        TestResident auntLi = livingAt("1号楼1单元101");
        TestResident zhou = livingAt("1号楼1单元102");
        LocalDate wednesday = today().plusDays(2);
        String topic = sends("/inbox/topics", "", "title=会客厅怎么管", "place=1号楼");
        sends(topic, "/decision", "rule=居民轮流开门，谁用谁打扫");
        String duty = sends(
                ACTIVITIES,
                "",
                "kind=DUTY",
                "title=会客厅",
                "place=1号楼",
                "venue=一楼",
                "start=09:00",
                "end=17:00",
                "weekday=3",
                "weekday=5",
                "topic=" + found(topic, "(\\d+)"));
        hears(auntLi, "哪天方便");
        hears(zhou, "哪天方便");
        assertThat(auntLi.says("星期三可以，我是李阿姨")).contains("每周三");
        assertThat(zhou.says("周五")).contains("怎么称呼");
        zhou.says("老周");
        assertThat(page(duty).text()).contains("谁用谁打扫", wednesday + " 周三 李阿姨", "周五 老周");

        clock.becomes(wednesday.minusDays(1) + "T18:01");
        hears(auntLi, "提醒您值班");
        assertThat(auntLi.says("明天要去医院，去不了")).contains("问问别的邻居");
        hears(convenor, "没有人值班");
        hears(zhou, "您能替一次吗");
        assertThat(zhou.says("行，我来")).contains("由您值班");
        hears(auntLi, "由老周接了");
        assertThat(page(duty).text()).contains(wednesday + " 周三 老周", wednesday.plusWeeks(1) + " 周三 李阿姨");

        assertThat(zhou.says("周五的取消报名")).contains("是去不了了吗");
        assertThat(zhou.says("是")).contains("问问别的邻居");
        clock.becomes(wednesday.plusDays(2) + "T08:01");
        hears(convenor, "请您安排人去一楼开门");
        sends(duty, "/shifts", "name=门卫老孙");
        assertThat(auntLi.says("值班表")).contains("门卫老孙");
        assertFewForms();
    }

    @Test
    void aNoiseComplaintReachesTheContractor() throws Exception {
        TestResident inspector = volunteer("3号楼1单元101", "老孙", "懂施工");
        TestResident auntLi = livingAt("3号楼1单元301");
        String works = sends(
                ACTIVITIES,
                "",
                "kind=WORKS",
                "title=厨房改造",
                "place=3号楼",
                "venue=2单元四楼",
                "start=" + today(),
                "end=" + today().plusWeeks(6),
                "contractor=" + staffId("赵师傅"),
                "supervisor=" + idOf(inspector));
        hears(auntLi, "施工提醒");
        TicketNumber inspection = TestResident.numberIn(hears(inspector, "拍一张照片"));
        assertThat(inspector.sendsPicture("the-kitchen")).contains("照片存到工单上");
        inspector.says("有问题，碎渣没有清");
        hears(convenor, "志愿者老孙说有问题，请跟进。碎渣没有清");

        clock.becomes(today() + "T12:30");
        TicketNumber noise = auntLi.reports("3号楼1单元301 大中午电钻吵得没法睡");
        TicketNumber lamp = livingAt("3号楼2单元101").reports("3号楼2单元楼道灯坏了");
        assertThat(hears(fitterZhao, "有居民反映“厨房改造”")).contains("电钻", "不在说好的施工时间").doesNotContain("301");
        assertThat(page(works).select("#reports a").eachText())
                .containsExactly(inspection.toString(), noise.toString());
        clock.goOn(Duration.ofDays(7));
        await("the next inspection")
                .until(() -> heard(inspector, "volunteer-task").size() == 2);

        sends(works, "/result", "result=提前完工", "solved=" + noise);
        hears(auntLi, "结束了：提前完工");
        assertThat(ticket(noise).status()).isEqualTo(TicketStatus.RESOLVED);
        assertThat(ticket(lamp).status().isOpen()).isTrue();
        assertFewForms();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void theFirstVolunteerWhoAgreesGetsTheAddress() throws Exception {
        TestResident wu = volunteer("6号楼1单元101", "老吴", "修水管");
        TestResident ma = volunteer("6号楼1单元102", "小马", "修水管");
        TicketNumber tap = livingAt("6号楼2单元501").reports("6号楼2单元501 水龙头一直滴水");
        sends("/inbox/tickets/" + tap, "/volunteers", "volunteer=" + idOf(wu), "volunteer=" + idOf(ma), "note=换个水龙头");
        assertThat(hears(wu, "换个水龙头")).doesNotContain("501");
        hears(ma, "换个水龙头");
        assertThat(wu.says("好的")).contains("6号楼2单元501");
        assertThat(ma.says("我去")).contains("已经有人去了").doesNotContain("501");
        wu.says("修好了，用了一个半小时");
        assertThat(page("/inbox/volunteers").text()).contains("90 分钟");
        wangFang.does(TicketAction.ACCEPT, tap, "");
        wangFang.resolves(tap, "老吴换好了");
        hears(wu, "谢谢您帮邻居的忙");
    }
}
