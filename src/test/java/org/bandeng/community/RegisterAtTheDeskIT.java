package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.bandeng.community.household.OccupantRepository;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.support.ui.Select;

/** The register in the daily work: names, telephone reports and requests to move a car. */
@Tag(Tags.SLOW)
class RegisterAtTheDeskIT extends EmptyOffice {

    @Test
    void aConfirmedResidentHasTheirRegisteredName() throws Exception {
        String file = "住址,姓名,标签\n听涛苑1栋1单元101,罗素珍、罗小军,高龄\n听涛苑2栋1单元101,,\n";
        imports(file);
        TestResident luo = livingAt("听涛苑1栋1单元101");
        TicketNumber earlier = luo.reports("听涛苑1栋1单元楼道灯坏了");
        String ticket = "/inbox/tickets/" + luo.reports("听涛苑2栋1单元门口垃圾没人清");
        String flat = flat("听涛苑1栋1单元", "101");
        assertThat(page(ticket).select(".contact-name").text()).startsWith("居民");

        admin.fillIn(page(flat), flat + "/confirm", "name=罗素珍");
        imports(file, "replace=true");

        assertThat(page(ticket).select("#contact").text()).startsWith("罗素珍").contains("101", "高龄", earlier + " ");
        assertThat(page(ticket + "/panel").text()).contains("罗素珍", "高龄");
        assertThat(admin.get("/inbox/tickets.csv").body()).contains("罗素珍");
        for (Clerk other :
                List.of(loggedIn(StaffMember.Role.HANDLER, "听涛苑2栋"), loggedIn(StaffMember.Role.VIEWER, "听涛苑"))) {
            assertThat(other.get(ticket).body()).contains("垃圾").doesNotContain("罗素珍", "高龄", "tickets/" + earlier);
        }

        admin.fillIn(page(flat), flat + "/unconfirm");
        assertThat(page(ticket).select(".contact-name").text()).startsWith("居民");
    }

    @Test
    void ownerAndReporterStayUnknownToEachOther() throws Exception {
        TestResident owner = carOwner("望江苑", "宁A70315");
        TestResident reporter = livingAt("望江苑2栋1单元202");
        TicketNumber number = reporter.reports("望江苑2栋楼下我的车位B区23号被宁A70315占了");
        String ticket = "/inbox/tickets/" + number;
        assertThat(page(ticket).select("#car-owners").text())
                .contains("马国栋", "13900007031")
                .containsOnlyOnce("许文静");

        assertThat(asksToMove(ticket)).doesNotContain("problem");

        assertThat(asksToMove(ticket)).contains("owner-just-asked");
        assertThat(push(owner, "尾号 315")).doesNotContain("望江苑", "B区", "许文静", "编号", "宁A");
        assertThat(push(reporter, "给车主发了微信")).doesNotContain("马国栋", "1栋", "13900007031");
        assertThat(owner.says("是谁反映的") + owner.says("查进度")).doesNotContain("2栋", "许文静", "编号 " + number);
        assertThat(program.rows("select * from ticket_event").toString()).doesNotContain("马国栋");
        assertThat(page("/inbox/audit").select("tbody").text()).contains("请车主挪车", "望江苑1栋1单元101");

        // As when WeChat reports that an accepted message did not arrive.
        program.rows(
                "update delivery set status = 'held' where message_id = (select max(id) from message where notice = 'move-car') returning 1");
        push(reporter, "还没有联系上");
    }

    @Test
    void anOwnersAnswersReachOnlyStaff() throws Exception {
        TestResident owner = carOwner("映月苑", "宁A70321");
        TestResident reporter = TestResident.of(program);
        String ticket = "/inbox/tickets/" + reporter.reports("映月苑2栋楼下有辆车乱停 宁A70321");
        asksToMove(ticket);
        push(owner, "尾号 321");
        asksToMove(ticket, "called=true");

        assertThat(List.of("马上来", "不是我的车", "来不了", "不好意思，10分钟后到", "我在外地 让我儿子去挪", "挪好了", "已经挪走了"))
                .allSatisfy(answer -> {
                    assertThat(owner.says(answer)).contains("谢谢您回话").doesNotContain("？");
                    assertThat(page(ticket).select("#car-owners").text()).contains("尾号 321 的车主回话：" + answer);
                });
        assertThat(program.rows("select 1 from ticket_mention join move_request using (ticket_id, staff_id)"
                        + " where plate = '宁A70321'"))
                .hasSize(1);

        reporter.says("查进度");
        assertThat(program.rows("select content from message where content like '%车主回话%'"))
                .isEmpty();
        assertThat(owner.says("车开走了，映月苑1栋1单元楼道灯坏了")).contains("谢谢您回话", "编号");
    }

    @Test
    void anOwnersReturnIsNoQuestionAboutAnOutage() throws Exception {
        assertThat(askedOwner("听涛苑", "宁A70399").says("在医院呢，半小时后回")).contains("谢谢您回话");
        assertThat(program.rows("select 1 from ticket_event where note like '%车主回话：在医院呢，半小时后回%'"))
                .hasSize(1);
    }

    @Test
    void anOwnersExcuseReachesStaffAndOpensNoTicket() throws Exception {
        TestResident owner = askedOwner("听雨苑", "宁A70325");

        assertThat(List.of("我喝酒了开不了车", "钥匙被我老婆带走了"))
                .allSatisfy(excuse -> assertThat(owner.says(excuse)).contains("谢谢您回话"));

        assertThat(program.rows("select note from ticket_event").toString()).contains("尾号 325 的车主回话：我喝酒了开不了车");
        assertThat(owner.says("楼道灯坏了")).contains("登记好了");
    }

    @Test
    void anAskedOwnerCanStillReport() throws Exception {
        assertThat(askedOwner("枕流苑", "宁A70322").says("枕流苑1栋楼下我的车被别的车堵住了挪不了"))
                .contains("编号")
                .doesNotContain("谢谢您回话");

        assertThat(askedOwner("问津苑", "宁A70324").says("你们几点上班")).doesNotContain("谢谢您回话");

        TestResident owner = askedOwner("漱石苑", "宁A70323");
        assertThat(owner.says("来不了，我家着火了")).contains("119");
        assertThat(owner.says("马上来")).doesNotContain("谢谢您回话");
    }

    @Test
    void theMonthlyReportSkipsAnEmptyMonth() throws Exception {
        generate("望月台", "buildings=1", "units=1");
        TicketNumber number = TestResident.of(program).reports("望月台1号楼1单元楼道灯坏了");
        YearMonth month = YearMonth.now(program.bean(Clock.class));
        assertThat(page("/inbox/figures/month").select("[href*=.docx]").attr("href"))
                .contains("of=" + month);

        program.rows("update ticket set opened_at = '%s' where number = %s returning 1"
                .formatted(month.minusMonths(1).atDay(15), number));

        assertThat(page("/inbox/figures/month").select("[href*=.docx]").attr("href"))
                .contains("of=" + month.minusMonths(1));
    }

    @Test
    void anUnreachedOwnerIsAskedOnlyByACall() throws Exception {
        carOwner("临湖苑", "宁A70316");
        TestResident reporter = TestResident.of(program);
        String ticket = "/inbox/tickets/" + reporter.reports("临湖苑2栋楼下有辆车乱停 宁A70316");
        try {
            TestEnvironment.weChat().answersSending(43004, "require subscribe");
            assertThat(asksToMove(ticket)).doesNotContain("problem");
            program.rows("update move_request set at = at - interval '3 minutes' returning 1");
            await().untilAsserted(() ->
                    assertThat(page(ticket).select("#car-owners").text()).contains("没能确认送到"));
        } finally {
            TestEnvironment.weChat().works();
        }
        String told = "select content from message where content like '%车主%' and resident_id = "
                + resident(reporter).id().value();
        assertThat(program.rows(told)).isEmpty();

        asksToMove(ticket, "called=true");

        assertThat(program.rows(told)).singleElement().asString().contains("已经联系上车主");
        program.bean(ResidentRepository.class)
                .scheduleErasure(resident(reporter).id(), Instant.EPOCH)
                .block();
        await().until(() -> program.rows("select 1 from move_request where plate = '宁A70316'")
                .isEmpty());
    }

    @Test
    void anOwnerIsShownByRoleAndArea() throws Exception {
        imports("住址,姓名,电话,车牌\n栖霞苑1栋1单元101,韩立群,13900007032,宁A70317\n栖霞苑2栋1单元101,,,\n");
        livingAt("栖霞苑1栋1单元101");
        String ticket = "/inbox/tickets/" + TestResident.of(program).reports("栖霞苑2栋楼下有辆车乱停 宁A70317");
        // As after an update from a release without the hashes.
        program.rows("update flat_occupant set keys = null returning 1");
        program.bean(OccupantRepository.class).initialize().block();

        assertThat(asksToMove(ticket)).as("an unverified resident").contains("owner-unreachable");
        assertThat(loggedIn(StaffMember.Role.HANDLER, "栖霞苑").get(ticket).body())
                .contains("韩立群", "139****7032")
                .doesNotContain("13900007032");
        assertThat(loggedIn(StaffMember.Role.DISPATCHER, "栖霞苑2栋").get(ticket).body())
                .contains("没有这辆车")
                .doesNotContain("韩立群");
        assertThat(loggedIn(StaffMember.Role.VIEWER, "栖霞苑").get(ticket).body())
                .contains("乱停")
                .doesNotContain("韩立群", "宁A70317");
    }

    @Test
    @Tag(Tags.BROWSER)
    void aSecretaryImportsAndTakesACall(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("register.csv"), """
                小区,楼栋编号,单元编号,房屋编号,当家人,电话,车牌,车位,标签
                春晖苑,31,1,101,沈玉梅,0951-5550125转802,,C7,独居
                秋实苑,31,1,101,杜长河,0951-5550125转803,宁A70318,,
                """);
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/inbox/households").logIn("admin");
            browser.find("#upload").findElement(By.name("file")).sendKeys(file.toString());
            browser.click("#upload button");
            new Select(browser.find("#columns select")).selectByVisibleText("姓名");
            browser.awaitWords("#rows", "沈玉梅");
            assertFits(browser, "register-columns");
            browser.click("#summary button");
            browser.find(".alert-success");

            browser.go(program.address() + "/inbox/report");
            browser.type("#words", "我的车位C07被宁A70318占了");
            browser.type("#phone", "0951-5550125转802");
            browser.awaitWords("#callers", "沈玉梅");
            assertThat(browser.find("#place").getDomProperty("value")).matches("春晖苑31.*1单元101");
            browser.fill("#place", "31号楼1单元");
            browser.click("#report-form .btn-primary");
            browser.awaitWords("#which-compound", "秋实苑");
            assertFits(browser, "register-report");
            browser.click("[name=compound][value=春晖苑]");

            assertThat(browser.awaitWords("#car-owners", "杜长河")).contains("转803");
            assertThat(browser.text(".panel-place")).startsWith("春晖苑31");
            assertThat(browser.text("#contact")).contains("沈玉梅", "独居", "09515550125转802");
            browser.click("[name=called]");
            browser.awaitWords("#car-owners", "已经电话");
            assertFits(browser, "register-ticket");
            assertThat(browser.complaints()).isEmpty();
        }
    }

    private static void assertFits(Browser browser, String picture) {
        browser.photograph(picture);
        browser.resize(Browser.PHONE).photograph(picture + "-phone");
        assertThat(browser.overflow()).isZero();
        browser.resize(Browser.DESKTOP);
    }

    private TestResident carOwner(String compound, String plate) throws Exception {
        imports("住址,姓名,电话,车牌,车位\n" + compound + "1栋1单元101,马国栋,13900007031," + plate + ",\n" + compound
                + "2栋1单元202,许文静,,,B-023\n");
        TestResident owner = livingAt(compound + "1栋1单元101");
        program.bean(PhoneContacts.class)
                .update(resident(owner).id(), "", "13900007031")
                .block();
        return owner;
    }

    private TestResident askedOwner(String compound, String plate) throws Exception {
        TestResident owner = carOwner(compound, plate);
        asksToMove("/inbox/tickets/" + TestResident.of(program).reports(compound + "2栋楼下有辆车乱停 " + plate));
        push(owner, "尾号");
        return owner;
    }

    private String asksToMove(String ticket, String... typed) throws Exception {
        return admin.fillIn(page(ticket), ticket + "/move-car", typed);
    }

    private static String push(TestResident resident, String words) {
        return TestEnvironment.weChat().awaitPush(resident.openId(), words).toString();
    }
}
