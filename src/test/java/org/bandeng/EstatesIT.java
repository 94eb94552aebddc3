package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.support.Clerk;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;

/** No ticket is at an estate by a guess, whichever way its report comes. */
class EstatesIT extends EstateStories {

    @Test
    void reportsEndInTheRightEstate() {
        assertTalks("""
                5号楼2单元门口垃圾没人收 / 金水湾 | 金水湾5栋2单元 | 金水湾5栋2单元
                5号楼2单元楼道灯坏了 / 我们是颐园小区的 | 颐园小区5栋2单元 | 登记好了
                5号楼2单元楼道灯坏了 / 金水 / 2 | 金水苑5号楼2单元 | 登记好了
                5号楼2单元楼道灯坏了 / 一期 / 阳光花园 | 阳光花园一期5栋2单元 | 登记好了
                5号楼2单元楼道灯坏了 / 不知道 | ?5号楼2单元 | 还不知道是哪个小区
                5号楼2单元楼道灯坏了 / 不知道 / 北苑 | 石油北苑5号楼2单元 | 改好了
                5号楼2单元楼道灯坏了 / 不知道 / 我住金水湾 | 金水湾5栋2单元 | 金水湾5栋2单元
                5号楼2单元楼道灯坏了 / 不知道 / 金水 | ?金水5号楼2单元 | 金水湾、金水苑
                金水5号楼2单元楼道灯坏了 / 紫薇苑 | ?金水5号楼2单元（紫薇苑） | 登记好了
                金水5号楼2单元楼道灯坏了 / 御景湾 | 御景湾5栋2单元 | 登记好了
                金水5号楼2单元楼道灯坏了 / 5号楼 | ?金水5号楼2单元 | 还不知道是哪个小区
                我住金水湾3栋1单元301 / 5号楼2单元楼道灯坏了，人家御景湾的灯都是好的 | 金水湾5栋2单元 | 登记好了
                我住金水湾3栋1单元301 / 我家厨房水龙头坏了 / 御景湾 | 御景湾 | 几号楼
                楼道灯坏了 / 金水湾5号楼2单元 | 金水湾5栋2单元 | 登记好了
                楼道灯坏了 / 5号楼2单元 / 南苑 | 石油南苑5号楼2单元 | 登记好了
                楼道灯坏了 / 朝阳小区 / 1 | 朝阳小区A区 | 朝阳小区A区
                家里暖气不热 / 老人冻得不行 / 金水湾 | 金水湾 | 几号楼
                20号楼1单元楼道灯坏了 | 石油北苑20号楼1单元 | 登记好了
                金水湾20号楼1单元楼道灯坏了 | 金水湾 | 登记好了
                怡园小区3号楼1单元楼道灯坏了 / 怡园 | 怡园3号楼1单元 | 登记好了
                篮球场的灯坏了 / 金水湾 | 金水湾（篮球场） | 金水湾（篮球场）
                车棚的灯坏了 / 金水湾 | 金水湾（车棚） | 登记好了
                B2电梯里的灯坏了 / 朝阳小区B区 | 朝阳小区B区B2栋 | 登记好了
                梦园东小区5号楼2单元楼道灯坏了 / 不是这个小区 / 御景湾 | 御景湾5栋2单元 | 改好了
                我住怡园5号楼1单元201 / 我在女儿家 她家厨房水管爆了 / 御景湾 | 御景湾 | 危险
                The street lamp at 梦园东小区 building 4 is broken / sorry, it's 梦园西小区 | 梦园西小区4号楼 | 梦园西小区
                The kitchen tap is leaking / Jinshuiwan building 4 unit 2 room 301 | 金水湾4栋2单元301 | unit 2, room 301
                3-2楼1单元楼道灯坏了 | 石油新村3-2号楼1单元 | 登记好了
                3-2的楼道灯坏了 / 石油新村 | 石油新村3-2 | 登记好了
                紫薇阁B座楼顶有人搭了阳光房 | ?紫薇阁B座 | 紫薇阁B座
                物业费多收了我两百块 | ? | 是哪个小区
                物业费多收了我两百块 / 金水湾 | 金水湾 | 改好了
                我住金水湾3栋1单元301 / 车棚的灯坏了 | 金水湾（车棚） | 金水湾（车棚）
                我住金水湾3栋1单元301 / 篮球场的灯坏了 | 金水湾（篮球场） | 金水湾（篮球场）
                我住金水湾3栋1单元301 / 20号楼1单元楼道灯坏了 | 石油北苑20号楼1单元 | 登记好了
                我住金水湾3栋1单元301 / 梦园5号楼1单元楼道灯坏了 / 西小区 | 梦园西小区5号楼1单元 | 登记好了
                我住金水湾3栋1单元301 / 御景湾 / 5号楼1单元楼道灯坏了 | 御景湾5栋1单元 | 登记好了
                我住3号楼1单元301 / 金水湾 / 我家厨房水龙头坏了 | 金水湾3栋1单元301 | 登记好了
                我住金水湾3栋1单元301 / 御景湾5号楼1单元楼道灯坏了，另外6号楼2单元门口垃圾没人收 | 御景湾6栋2单元 | 登记好了
                5号楼1单元楼道灯坏了，另外6号楼2单元门口垃圾没人收 / 金水苑 | 金水苑6号楼2单元 | 登记好了
                御景湾5号楼1单元楼道灯坏了 / 6号楼2单元门口垃圾没人收 | 御景湾6栋2单元 | 登记好了
                梦园东小区5号楼2单元楼道灯坏了 / 不是梦园 是石油南苑 | 石油南苑5号楼2单元 | 改好了
                梦园东小区5号楼2单元楼道灯坏了 / 南苑 | 石油南苑5号楼2单元 | 改好了
                梦园东小区5号楼2单元楼道灯坏了 / 说错了，是6号楼 | 梦园东小区6号楼2单元 | 改好了
                梦园东小区5号楼2单元楼道灯坏了 / 人家金水湾的灯早就修好了 | 梦园东小区5号楼2单元 | 编号
                The hallway light in building 5 unit 2 is broken / Jinshuiwan | 金水湾5栋2单元 | 金水湾
                The hallway light in building 5 unit 2 is broken / Yangguang Huayuan phase 2 | 阳光花园二期5栋2单元 | 阳光花园二期
                The hallway light in building 5 unit 2 is broken / I don't know / Jinshuiwan | 金水湾5栋2单元 | 金水湾
                """);
    }

    @Test
    void anOutageExplainsOnlyReportsOfItsEstate() throws Exception {
        sends(
                "/inbox/outages",
                "",
                "utility=water",
                "places=" + program.value("select id from place where name = '御景湾'"),
                "end=17:00");
        TestResident here = TestResident.of(program);
        TestResident elsewhere = TestResident.of(program);

        assertThat(here.says("5号楼停水了")).doesNotContain("御景湾");
        assertThat(here.says("御景湾")).contains("17:00").doesNotContain("登记好了");
        elsewhere.says("5号楼停水了");
        assertThat(elsewhere.says("金水湾")).contains("登记好了").doesNotContain("御景湾");
    }

    @Test
    void onlyFiveEstatesOrFewerAreListed() {
        assertThat(TestResident.of(program).says("5号楼2单元楼道灯坏了")).isEqualTo("是哪个小区？");
        assertThat(TestResident.of(program).says("金水5号楼2单元楼道灯坏了")).isEqualTo("是哪个小区？\n1. 金水湾5栋2单元\n2. 金水苑5号楼2单元");
    }

    @Test
    void silenceRegistersTheReportWithItsBuilding() {
        TestResident resident = TestResident.of(program);
        resident.says("5号楼2单元楼道灯坏了");

        clock.goOn(Duration.ofMinutes(31));

        await().untilAsserted(() -> assertThat(placesOf(resident)).containsExactly("?5号楼2单元"));
    }

    @Test
    void aNamedEstateIsForgottenAfterADay() {
        TestResident resident = TestResident.of(program);
        resident.says("金水湾5号楼2单元楼道灯坏了");

        clock.goOn(Duration.ofHours(25));

        assertThat(resident.says("6号楼1单元门口垃圾没人收")).contains("是哪个小区");
    }

    @Test
    void aCodeOrALocationGivesTheEstate() {
        TestResident scanner = TestResident.of(program);
        scanner.event("SCAN", "place-" + program.value("select id from place where name = '20号楼'"));
        scanner.says("5号楼着火了");
        TestResident visitor = livingAt("石油北苑6号楼1单元301");
        sharesGateOfJinshuiwan(visitor);
        visitor.says("5号楼2单元楼道灯坏了");
        TestResident passerBy = livingAt("石油北苑6号楼1单元302");
        sharesGateOfJinshuiwan(passerBy);
        passerBy.says("电梯按钮坏了");
        assertThat(placesOf(passerBy)).containsExactly("金水湾");

        assertThat(placesOf(scanner)).containsExactly("石油北苑5号楼");
        assertThat(placesOf(visitor)).containsExactly("金水湾5栋2单元");
    }

    @Test
    void aLocationAnswersTheQuestionAndKeepsTheBuilding() {
        for (String words : List.of("5号楼2单元楼道灯坏了", "5号楼2单元着火了")) {
            TestResident resident = TestResident.of(program);
            resident.says(words);
            sharesGateOfJinshuiwan(resident);

            assertThat(placesOf(resident)).containsExactly("金水湾5栋2单元");
        }
    }

    @Test
    void aCorrectedEstateGetsItsOwnCompany() {
        TestResident resident = TestResident.of(program);
        TicketNumber number = resident.reports("梦园东小区5号楼2单元楼道灯坏了");

        resident.says("不是梦园 是石油南苑");

        assertThat(ticket(number).office()).isEqualTo("石油南苑物业");
    }

    @Test
    void theTelephoneFormAsksUnlessTheWordsNameTheEstate() throws Exception {
        Document asked = Jsoup.parse(clerk.submit(
                        page("/inbox/report"),
                        "/inbox/report",
                        Map.of("category", "lighting", "words", "灯坏了", "place", "车棚"))
                .body());
        assertThat(asked.select("#which-compound button").eachText()).contains("金水湾", "梦园西小区");

        sends("/inbox/report", "", "category=lighting", "words=金水湾的灯坏了", "place=5号楼2单元");
        assertThat(program.value("select place_text from ticket")).isEqualTo("金水湾5栋2单元");
    }

    @Test
    void theResidentsPageAsksOnceAndKnowsTheHome() throws Exception {
        TestResident stranger = TestResident.of(program);
        stranger.says("你好");
        Clerk phone = phoneOf(stranger);
        Document asked = Jsoup.parse(report(phone, shown(phone, "/r/report"), "5号楼2单元"));
        assertThat(asked.text()).contains("是哪个小区");
        report(phone, asked, "5号楼2单元");
        TestResident neighbour = livingAt("金水湾3栋1单元301");
        Clerk other = phoneOf(neighbour);
        report(other, shown(other, "/r/report"), "5号楼2单元");

        assertThat(placesOf(stranger)).containsExactly("?5号楼2单元");
        assertThat(placesOf(neighbour)).containsExactly("金水湾5栋2单元");
    }

    @Test
    void aPageLeavesTheHomeOnlyForAnEstateThatTheReportIsAbout() throws Exception {
        TestResident resident = livingAt("御景湾3栋1单元301");
        Clerk phone = phoneOf(resident);
        for (String text : List.of("我家着火了，孩子先送到金水湾了", "金水湾5栋的楼道灯坏了")) {
            phone.upload(
                    shown(phone, "/r/report"),
                    "/r/report",
                    "picture",
                    Map.of("text", text, "place", "御景湾3栋1单元301"),
                    Map.of());
        }

        assertThat(placesOf(resident)).containsExactly("金水湾5栋", "御景湾3栋1单元301");
    }

    @Test
    void reportsWithoutAnEstateAreNotOneProblem() {
        for (int i = 0; i < 3; i++) {
            TestResident resident = TestResident.of(program);
            resident.says("5号楼2单元楼道灯坏了");
            resident.says("不知道");
        }

        await().until(() ->
                program.rows("select 1 from ticket where issue_id is null").isEmpty());
        assertThat(program.rows("select distinct issue_id from ticket")).hasSize(3);
    }

    private static String report(Clerk phone, Document form, String place) throws Exception {
        return phone.upload(form, "/r/report", "picture", Map.of("text", "楼道灯坏了", "place", place), Map.of())
                .body();
    }

    private static void sharesGateOfJinshuiwan(TestResident resident) {
        resident.posts(resident.message(
                "location",
                "<Location_X>37.9</Location_X><Location_Y>106.2</Location_Y><Scale>16</Scale><Label>文化街</Label><MsgId>"
                        + TestResident.nextMsgId() + "</MsgId>"));
    }
}
