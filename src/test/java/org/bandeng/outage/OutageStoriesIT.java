package org.bandeng.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.crypto.password.PasswordEncoder;

/** Notices of outages, from the clerk's form to the bot's answers. Each story begins on a Monday at 9:00. */
@Tag(Tags.SLOW)
class OutageStoriesIT extends TownStories {

    private static final String OUTAGES = "/inbox/outages";

    @Test
    @Tag(Tags.MAIN_PATH)
    void aWaterCutIsAnnouncedExtendedAndEnded() throws Exception {
        TestResident auntLi = livingAt("3号楼2单元501");
        TestResident zhou = livingAt("4号楼1单元101");
        TestResident elsewhere = livingAt("8号楼1单元101");
        assertThat(page(OUTAGES + "/reach?" + at("3号楼") + "&" + at("4号楼")).text())
                .contains("会发给 2 位居民", "马上发出");

        String outage = sends(OUTAGES, "", "utility=water", at("3号楼"), at("4号楼"), "end=17:00", "description=检修水泵。");

        assertThat(hears(zhou, "停水通知")).contains("幸福里3号楼、4号楼", "9:00–17:00", "检修水泵");
        hears(auntLi, "停水通知");
        assertThat(page(outage).text()).contains("已送到 2 人");
        assertThat(shown(new Clerk(program), outage.replace("/inbox", "/r")).text())
                .contains("停水通知", "检修水泵");
        assertThat(auntLi.says("我家停水了")).contains("17:00", "报修").doesNotContain("编号");
        assertThat(elsewhere.says("3号楼停水了吗")).contains("17:00").doesNotContain("编号");
        assertThat(zhou.says("通知")).contains("17:00");
        assertThat(zhou.says("活动")).doesNotContain("停水");

        assertThat(tries(outage, "/change", "end=17:00")).contains("problem=outage-unchanged");
        sends(outage, "/change", "end=19:00");
        assertThat(hears(elsewhere, "有改动")).contains("9:00–19:00");
        hears(zhou, "有改动");
        clock.becomes(today() + "T18:00");
        sends(outage, "/restore");
        hears(zhou, "提前结束了");
        assertThat(auntLi.says("我家停水了")).contains("编号").doesNotContain("社区有通知");
    }

    @Test
    void aNoticeAnswersAnyWordingAndSomebodyWhoseHomeIsUnknown() throws Exception {
        sends(OUTAGES, "", "utility=water", at("7号楼"), "end=17:00");
        TestResident withTicket = livingAt("7号楼2单元201");
        withTicket.reports("东门的路灯不亮了");
        TestResident stranger = TestResident.of(program);

        assertThat(livingAt("7号楼1单元201").says("自来水咋没了")).contains("17:00").doesNotContain("编号");
        assertThat(withTicket.says("水到底啥时候才来啊")).contains("17:00").doesNotContain("编号");
        assertThat(stranger.says("没水了")).contains("几号楼");
        assertThat(stranger.says("七号楼")).contains("17:00").doesNotContain("编号", "几单元");
        assertThat(stranger.says("哦，这样啊")).doesNotContain("编号", "几号楼");

        TestResident insisting = TestResident.of(program);
        insisting.says("今天停水吗");
        assertThat(insisting.says("报修")).contains("几号楼");
        assertThat(insisting.reports("7号楼3单元")).isNotNull();
    }

    @Test
    void aNoticeHidesNoOtherTrouble() throws Exception {
        for (String utility : List.of("water", "power", "lift")) {
            sends(OUTAGES, "", "utility=" + utility, at("6号楼"), "end=17:00");
        }

        assertThat(ticket(livingAt("6号楼1单元101").reports("6号楼1单元电梯停了，我被困在里面了")).urgent())
                .isTrue();
        for (String words : List.of("我家停电了，老人的制氧机用不了", "我家水管爆了", "我家停水了，厨房水管还在漏水", "7号楼1单元停水了")) {
            assertThat(livingAt("6号楼2单元101").reports(words)).as(words).isNotNull();
        }
    }

    @Test
    void aGasOutageTellsAStoveFromAPerson() throws Exception {
        sends(OUTAGES, "", "utility=gas", at("9号楼"), "end=17:00");

        assertThat(livingAt("9号楼1单元101").says("灶没气了")).contains("17:00").doesNotContain("按压", "120");

        String reply = livingAt("9号楼1单元201").says("我爸没气了");
        assertThat(reply).contains("按压", "120").doesNotContain("17:00");
        assertThat(ticket(TestResident.numberIn(reply)).urgent()).isTrue();
    }

    @Test
    void whoeverInsistsGetsATicket() throws Exception {
        sends(OUTAGES, "", "utility=water", at("2号楼"), "end=17:00");
        TestResident auntLi = livingAt("2号楼1单元101");
        TestResident zhou = livingAt("2号楼2单元102");

        assertThat(auntLi.says("我家停水了")).doesNotContain("编号");
        assertThat(ticket(auntLi.reports("报修")).placeText()).isEqualTo("幸福里2号楼1单元101");
        assertThat(zhou.says("我家停水了")).doesNotContain("编号");
        assertThat(ticket(zhou.reports("我家没水了")).category()).isEqualTo("water-power-gas-heating");
    }

    @Test
    void withoutANoticeTheBotSaysSo() {
        TestResident auntLi = livingAt("12号楼1单元101");

        assertThat(auntLi.says("12栋也停水吗")).contains("没有幸福里12号楼", "报修").doesNotContain("编号");
        assertThat(ticket(auntLi.reports("已经停了")).summary()).contains("停水");
        assertThat(TestResident.of(program).says("3号楼停水了吗")).contains("社区眼下没有");
    }

    @Test
    void thoseWhoAskedHearOfThePlannedEnd() throws Exception {
        TestResident auntLi = livingAt("9号楼1单元101");
        TestResident zhou = livingAt("9号楼1单元102");
        String outage = sends(OUTAGES, "", "utility=power", at("9号楼"), "start=14:00", "end=16:00");
        assertThat(auntLi.says("今晚停电吗")).contains("14:00–16:00");
        assertThat(zhou.reports("我家停电了")).as("it has not begun").isNotNull();
        TestResident silent = livingAt("9号楼2单元101");
        hears(silent, "停电通知");

        clock.becomes(today() + "T16:01");

        hears(auntLi, "现在应该恢复了");
        assertThat(heard(silent, "outage")).hasSize(1);
        sends(outage, "/change", "end=18:00");
        hears(silent, "14:00–18:00");
        sends(outage, "/cancel", "reason=发错了");
        hears(silent, "原因：发错了");
    }

    @Test
    void theDoorListBeginsWithThoseWhoLiveAlone() throws Exception {
        Document preview = Jsoup.parse(
                clerk.upload(page("/inbox/households"), "/inbox/households/upload", "file", Map.of("住户.csv", """
                        住址,姓名,电话,标签
                        幸福里10号楼1单元101,周强,13800000011,
                        幸福里10号楼1单元102,吴敏,13800000012,
                        幸福里10号楼1单元601,张桂兰,13800000013,独居
                        幸福里11号楼1单元101,郑和平,13800000014,独居
                        """))
                        .body());
        clerk.fillIn(preview, "/inbox/households/import", "partial=true");
        TestResident zhou = livingAt("10号楼1单元101");
        String outage = sends(OUTAGES, "", "utility=lift", at("10号楼"), at("11号楼"), "end=17:00");
        hears(zhou, "电梯停运通知");

        assertThat(page(outage).text()).contains("录了的 4 户里，1 户有人收到");
        assertThat(page(outage + "/doors").text())
                .containsSubsequence("张桂兰", "13800000013", "吴敏")
                .doesNotContain("周强");
        assertThat(shown(loggedIn(StaffMember.Role.HANDLER, "幸福里10号楼"), outage + "/doors")
                        .text())
                .contains("张桂兰", "138****0013")
                .doesNotContain("13800000013", "郑和平");
        assertThat(loggedIn(StaffMember.Role.VIEWER, "幸福里10号楼")
                        .get(outage + "/doors")
                        .statusCode())
                .isEqualTo(403);
        Clerk local = loggedIn(StaffMember.Role.DISPATCHER, "幸福里11号楼");
        String token =
                "_csrf=" + shown(local, OUTAGES).selectFirst("[name=_csrf]").val();
        assertThat(local.postForm(outage + "/cancel", token).statusCode()).isEqualTo(404);
        assertThat(local.postForm(OUTAGES, token + "&utility=water&" + at("10号楼"))
                        .headers()
                        .firstValue("location"))
                .hasValue(OUTAGES + "?problem=outage-places&field=places");
    }

    @Test
    void whatWeChatHoldsIsNotCountedAndExpires() throws Exception {
        TestResident auntLi = livingAt("1号楼1单元101");
        program.rows("delete from service_window where resident_id = " + idOf(auntLi));
        weChat.answers("/cgi-bin/message/template/send", 43101, "user refuse to accept the msg");
        String outage = sends(OUTAGES, "", "utility=gas", at("1号楼"), "end=17:00");
        await().until(() -> program.value(
                        "select count(*) from delivery where status = 'held' and resident_id = " + idOf(auntLi))
                .equals(1L));

        assertThat(page(outage).text()).contains("已送到 0 人", "还有 1 人没送到");
        assertThat(page(outage + "/doors").text()).contains("1号楼1单元101", "还没有录房屋");
        sends(outage, "/cancel");
        assertThat(program.rows("select 1 from delivery where status <> 'sent' and resident_id = " + idOf(auntLi)))
                .isEmpty();
    }

    @Test
    void threeReportsSuggestANotice() throws Exception {
        livingAt("5号楼1单元101").reports("我家停水了");
        livingAt("5号楼2单元101").reports("我家没水了");
        livingAt("5号楼2单元102").reports("我家水管漏水");
        assertThat(page(OUTAGES + "/suggestions").text()).isEmpty();
        TestResident third = livingAt("5号楼1单元102");
        if (third.says("5号楼1单元停水了").contains("已经报过了")) {
            third.says("是");
        }

        Document hint = page(OUTAGES + "/suggestions");
        assertThat(hint.text()).contains("幸福里5号楼一小时内有 3 位居民报停水");
        assertThat(page(OUTAGES).text()).contains(hint.text());
        String form = hint.selectFirst("a").attr("href");
        assertThat(tries(form, "", "end=08:00")).contains("problem=outage-end");
        sends(form, "", "end=12:00");
        hears(third, "停水通知：幸福里5号楼");
        assertThat(page(OUTAGES + "/suggestions").text()).isEmpty();
    }

    private static String at(String building) {
        return "places=" + program.value("select min(id) from place where name = '" + building + "'");
    }

    private static Clerk loggedIn(StaffMember.Role role, String scope) throws Exception {
        String username = "outage" + System.nanoTime();
        String hash = program.bean(PasswordEncoder.class).encode(Staff.PASSWORD);
        StaffMember member = program.bean(StaffRepository.class)
                .add(username, username, role, hash)
                .block();
        program.bean(ScopeRepository.class)
                .restrictTo(member.id(), List.of(scope))
                .block();
        Clerk colleague = new Clerk(program);
        colleague.logIn(username, Staff.PASSWORD);
        return colleague;
    }
}
