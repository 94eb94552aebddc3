package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sign of danger always gets the number to call, and text that the model does not know raises no alarm. */
class DangerIT {

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);
    private final ResidentTickets tickets = new ResidentTickets(program, auntLi);

    @BeforeEach
    void thePlatformWorks() {
        TestEnvironment.weChat().works();
    }

    @Test
    void aSignRaisesTheAlarm() {
        assertThat(auntLi.says("家里电暖器着火")).contains("119");

        assertThat(tickets.each("urgent")).containsExactly(true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://mp.weixin.qq.com/s/Ab3dEfGh",
                "li.ayi@example.com",
                "[Smile]",
                "The light is broken",
                "등이 고장났어요"
            })
    void unknownTextRaisesNoAlarm(String words) {
        assertThat(auntLi.says(words)).isNotEmpty().doesNotContain("打 119");

        assertThat(tickets.each("urgent")).doesNotContain(true);
    }

    @Test
    void aCallInDialectIsNotAskedForAgain() {
        auntLi.says("8号楼1单元有个老人晕倒了");

        assertThat(auntLi.says("120打咧 你们快来个人")).doesNotContain("120");
    }

    @Test
    void aQuestionBesideACallIsAnswered() {
        auntLi.says("8号楼2单元有个电瓶车在冒烟");

        assertThat(auntLi.says("119打了 我能拿水泼吗")).contains("别泼水");
    }

    @Test
    void aDoubtfulSignGetsTheNumberAndOneQuestion() {
        assertThat(auntLi.says("楼道里堆满了纸箱没人清，上个月隔壁小区就这么着火的"))
                .contains("119", "登记好了", "还差具体地点", "有没有人有危险")
                .containsOnlyOnce("？");

        auntLi.says("不是");
        auntLi.says("11号楼4单元");

        assertThat(tickets.each("urgent")).containsExactly(false);
        assertThat(tickets.each("place_text")).containsExactly("幸福里11号楼4单元");
    }

    @Test
    void aYesRaisesTheAlarmAtThePlaceOfTheMessage() {
        auntLi.says("12号楼3单元楼下烧烤摊天天冒烟没人管");

        assertThat(auntLi.says("是 快来")).contains("119", "编号");

        assertThat(tickets.each("urgent || place_text")).contains("true幸福里12号楼3单元");
    }

    @ParameterizedTest
    @ValueSource(strings = {"是", "是的快来", "快点来人啊"})
    void aYesToDangerCountsAfterStaffWrote(String answer) {
        TicketNumber report = auntLi.reports("6号楼3单元楼道灯坏了");
        assertThat(auntLi.says("楼下烧烤摊天天冒烟没人管")).contains("有没有人有危险");
        Staff.wangFang(program).writes(report, "收到，我看看。");

        assertThat(auntLi.says(answer)).contains("119");

        assertThat(tickets.each("urgent")).contains(true);
    }

    @ParameterizedTest
    @CsvSource({"另外2号楼1单元电梯里困了人, 2", "4号楼2单元也着火了, 2", "6号楼的火越烧越大了, 1"})
    void aDangerInAnotherBuildingGetsItsOwnTicket(String words, int count) {
        auntLi.says("6号楼1单元着火了");

        auntLi.says(words);

        assertThat(tickets.each("urgent")).hasSize(count).containsOnly(true);
    }

    @Test
    void anEmergencyGoesOnAfterAnEarlierStaffReply() {
        Staff.wangFang(program).writes(auntLi.reports("6号楼3单元楼道灯坏了"), "师傅明天下午三点到。");
        auntLi.says("9号楼1单元着火了");

        assertThat(auntLi.says("我妈还在里面出不来")).contains("119");

        assertThat(tickets.notes().get(1).toString()).contains("我妈还在里面");
    }

    @Test
    void everyVoiceMessageGetsTheNumbersAndStaffAreAlertedOnce() {
        TestResident clerk = TestResident.of(program);
        StaffMember member = program.bean(StaffRepository.class)
                .add("voice" + TestResident.nextMsgId(), "值班员", StaffMember.Role.DISPATCHER, "{noop}never-used")
                .block();
        clerk.says("绑定 " + program.bean(LinkCodes.class).issue(member.id()).block());
        try {
            assertThat(List.of(speaks(), speaks()))
                    .allSatisfy(reply -> assertThat(reply).contains("119", "1. 灯不亮"));

            TestEnvironment.weChat().awaitPush(clerk.openId(), "发来语音");
            assertThat(program.value("select count(*) from message m join resident r on r.id = m.resident_id"
                            + " where notice = 'work-voice' and open_id = '%s'".formatted(clerk.openId())))
                    .isEqualTo(1L);
            assertThat(program.value("select with_staff_since is not null from resident where open_id = '%s'"
                            .formatted(auntLi.openId())))
                    .isEqualTo(true);
        } finally {
            program.rows("update staff set resident_id = null, left_at = now() where id = "
                    + member.id().value());
        }
    }

    @Test
    void aVoiceMessageInADialogKeepsItsQuestion() {
        auntLi.says("楼道灯坏了");

        assertThat(speaks()).contains("119").contains("还差个地点");
    }

    private String speaks() {
        long id = TestResident.nextMsgId();
        String voice = "<MediaId>v%d</MediaId><Format>amr</Format><MsgId>%d</MsgId>".formatted(id, id);
        return TestResident.textOf(auntLi.posts(auntLi.message("voice", voice)).body());
    }
}
