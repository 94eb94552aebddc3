package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.ops.privacy.ErasureService;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A guard without a login gets a blocked car moved. */
@Tag(Tags.SLOW)
class BlockedCarIT extends StaffedOffice {

    private static final String[] OF_THE_OWNER = {"马国栋", "13900007031", "1单元101"};

    @Test
    @Tag(Tags.BROWSER)
    void theGuardAsksOnHisPageAndHearsTheAnswer() throws Exception {
        TestResident owner = carOwner("望江苑", "宁A70315");
        Worker guard = worker("牛师傅", "保安", "望江苑", 1);
        TestResident driver = TestResident.of(program);
        TicketNumber number = driver.reports("望江苑2栋楼下宁A70315堵着我的车出不去");
        String page = phonePage(guard, number);

        assertThat(onPhone(page, "move-car", Map.of()).text())
                .contains("正在给车主发微信")
                .doesNotContain(OF_THE_OWNER);
        assertThat(onPhone(page, "move-car", Map.of()).text()).contains("过五分钟");
        assertThat(push(driver, "牛师傅已接单")).contains("最晚今天");
        assertThat(push(owner, "尾号 315")).doesNotContain("2栋", "编号");
        owner.says("马上来");

        assertThat(push(guard.chat(), "车主回话：马上来")).contains("编号 " + number).doesNotContain(OF_THE_OWNER);
        assertThat(push(driver, "给车主发了微信") + driver.says("查进度"))
                .doesNotContain(OF_THE_OWNER)
                .doesNotContain("马上来");
        assertThat(audited(guard)).containsExactly(Map.of("subject", number.toString()));
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + page).awaitWords(".car", "车主回话：马上来");
            assertFits(browser, "car-job");
            browser.go(program.address() + "/inbox?text=宁A70315").logIn("admin");
            browser.awaitWords(".registered-car", "马国栋");
            assertFits(browser, "car-search");
        }
    }

    @Test
    void theGuardAsksInTheChatAndHearsOfAFailure() throws Exception {
        TestResident owner = carOwner("映月苑", "宁A70321");
        Worker guard = worker("杨师傅", "保安", "映月苑", 1);
        TestResident driver = TestResident.of(program);
        TicketNumber number = driver.reports("映月苑2栋楼下宁A70321堵着我的车出不去");
        push(guard.chat(), "请车主挪车 " + number);

        assertThat(worker("朱师傅", "保安", "映月苑", 2).chat().says("请车主挪车 " + number)).contains("您手上那一单");
        assertThat(guard.chat().says("请车主挪车 " + number)).contains("正在给 宁A70321 的车主发微信");
        push(owner, "尾号 321");
        push(driver, "给车主发了微信");
        assertThat(guard.chat().says("挪车")).contains("过五分钟");
        assertThat(audited(guard)).hasSize(1);

        program.rows(
                "update delivery set status = 'held' where message_id = (select max(id) from message where notice = 'move-car') returning 1");
        push(guard.chat(), "没能确认送到");
    }

    @Test
    void anErasedOwnersAnswerGoesAndAnothersStays() throws Exception {
        TestResident erased = carOwner("揽翠苑", "宁A70341");
        TestResident other = carOwner("叠石苑", "宁A70342");
        Worker guard = worker("邓师傅", "保安", "揽翠苑", 1);
        Worker otherGuard = worker("曹师傅", "保安", "叠石苑", 1);
        guard.chat().says("请车主挪车 " + TestResident.of(program).reports("揽翠苑2栋楼下宁A70341堵着我的车出不去"));
        otherGuard.chat().says("请车主挪车 " + TestResident.of(program).reports("叠石苑2栋楼下宁A70342堵着我的车出不去"));
        push(erased, "尾号 341");
        push(other, "尾号 342");
        erased.says("我在出差，回不去");
        other.says("我在开会，等会下来");
        push(guard.chat(), "我在出差");
        push(otherGuard.chat(), "我在开会");
        // Earlier releases stored no sender.
        program.rows("update message set facts = facts - 'sender' returning 1");

        program.bean(ErasureService.class).erase(resident(erased).id()).block();

        assertThat(program.rows("select note from ticket_event union all select content || facts from message")
                        .toString())
                .doesNotContain("我在出差")
                .contains("{note=尾号 342 的车主回话：我在开会");
    }

    @Test
    void theGuardLearnsAtOnceThatNobodyCanBeAsked() throws Exception {
        carOwner("听雨苑", "宁A70325");
        imports("住址,姓名,车牌\n临湖苑1栋1单元101,韩立群,宁A70316\n临湖苑2栋1单元101,,\n");
        Worker guard = worker("侯师傅", "保安", "临湖苑", 1);
        TicketNumber number = TestResident.of(program).reports("临湖苑2栋楼下有两辆车乱停 宁A70316、宁A70325");

        assertThat(guard.chat().says("请车主挪车")).contains("没法给 宁A70316 的车主发微信", "没有查到 宁A70325");
        assertThat(new Clerk(program).get(phonePage(guard, number)).body())
                .contains("没法给车主发微信")
                .doesNotContain("韩立群", "发微信请车主挪车");
    }

    @Test
    void aBlockedCarIsDueWithinThreeHours() throws Exception {
        generate("枕流苑", "buildings=6", "units=1");
        worker("熊师傅", "保安", "枕流苑", 1);
        List<String> reports = List.of("有车堵着我的车出不去", "麻烦叫宁B12345挪下车", "帮我联系一下车主挪车", "我的车位被人占了", "我车被别人的车挡了 急着走");

        for (int at = 0; at < reports.size(); at++) {
            Ticket ticket = ticket(TestResident.of(program).reports("枕流苑" + (at + 1) + "号楼楼下，" + reports.get(at)));
            assertThat(Duration.between(ticket.openedAt(), ticket.assignment().resolveBy()))
                    .as(reports.get(at))
                    .isLessThanOrEqualTo(Duration.ofMinutes(181));
        }
    }

    @Test
    void aPlateIsFoundWithinTheUsersArea() throws Exception {
        imports("住址,姓名,车牌\n栖霞苑1栋1单元101,许文静,宁A70317\n栖霞苑2栋1单元101,,\n");
        String search = "/inbox?text=%E5%AE%81a%C2%B770317";

        assertThat(loggedIn(StaffMember.Role.HANDLER, "栖霞苑").get(search).body()).contains("许文静", "栖霞苑1栋1单元101");
        assertThat(page("/inbox/audit").select("tbody").text()).contains("栖霞苑1栋1单元101");
        assertThat(page(search.replace("?text", "/residents?text")).text()).contains("许文静");
        for (Clerk other :
                List.of(loggedIn(StaffMember.Role.DISPATCHER, "栖霞苑2栋"), loggedIn(StaffMember.Role.VIEWER, "栖霞苑"))) {
            assertThat(other.get(search).body()).doesNotContain("许文静", "1单元101");
        }
    }

    private List<Map<String, Object>> audited(Worker worker) {
        return program.rows("select subject from audit_entry where action = 'move-car' and staff_id = "
                + worker.id().value());
    }

    private TestResident carOwner(String compound, String plate) throws Exception {
        imports("住址,姓名,电话,车牌\n%1$s1栋1单元101,马国栋,13900007031,%2$s\n%1$s2栋1单元202,,,\n".formatted(compound, plate));
        TestResident owner = livingAt(compound + "1栋1单元101");
        program.bean(PhoneContacts.class)
                .update(resident(owner).id(), "", "13900007031")
                .block();
        return owner;
    }
}
