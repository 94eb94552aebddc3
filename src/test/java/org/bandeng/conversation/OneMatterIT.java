package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tickets of a conversation match its matters, also after the bot has miscounted. */
class OneMatterIT {

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);

    @BeforeEach
    void thePlatformWorks() {
        TestEnvironment.weChat().works();
    }

    @Test
    void twoTicketsOfOneMatterAreMerged() {
        auntLi.reports("12号楼4单元楼上半夜拖椅子太吵");
        auntLi.reports("另外12号楼4单元有条狗整夜叫");

        assertThat(auntLi.says("这两个是一件事")).contains("并到编号");

        assertThat(herTickets("status")).containsExactlyInAnyOrder("dispatched", "merged");
        assertThat(herTickets("summary")).anyMatch(summary -> summary.toString().matches(".*拖椅子.*狗.*"));
    }

    @Test
    void aMergeKeepsThePlate() {
        auntLi.reports("11号楼4单元楼上半夜拖椅子太吵");
        auntLi.reports("另外11号楼4单元门口有辆车乱停 车牌宁A54321");

        assertThat(auntLi.says("这两个是一件事")).contains("并到编号");
        assertThat(herTickets("plate")).containsExactly("宁A54321", "宁A54321");
    }

    @Test
    void aWithdrawnEnquiryNamesNoVisit() {
        auntLi.says("小区附近哪里能配钥匙");

        assertThat(auntLi.says("不用了 帮我取消吧")).contains("不用答复").doesNotContain("派人");
        assertThat(auntLi.says("是")).contains("问题撤回了");
        assertThat(herTickets("status")).containsExactly("withdrawn");
    }

    @Test
    void bothAnswersTheQuestionWhichTicket() {
        auntLi.reports("12号楼3单元楼上半夜拖椅子太吵");
        auntLi.reports("12号楼3单元有人遛狗不拴绳");
        auntLi.says("催一下");

        auntLi.says("两件都要");

        assertThat(herTickets("exists (select from ticket_event where ticket_id = t.id and type = 'urge')"))
                .containsExactly(true, true);
    }

    @Test
    void aCorrectionChangesCategoryAndOpensNoSecondTicket() {
        auntLi.reports("12号楼2单元402家里没电了");

        auntLi.says("又看了下 不是停电 是客厅的灯坏了 别的都好着");

        assertThat(herTickets("category")).containsExactly("lighting");
    }

    @Test
    void aRefusedOfferIsNotMadeAgain() {
        TestResident.of(program).reports("12号楼1单元楼道灯坏了");
        assertThat(auntLi.says("12号楼1单元的楼道灯坏了")).contains("邻居已经报过");

        assertThat(auntLi.says("不是 我说错了 是10号楼1单元")).doesNotContain("邻居已经报过");

        assertThat(herTickets("place_text")).containsExactly("幸福里10号楼1单元");
    }

    @Test
    void onlyAnOutageIsJoinedAndNoDeadSocket() {
        TestResident.of(program).reports("9号楼1单元302插座没电了");

        assertThat(auntLi.says("9号楼1单元停电了")).doesNotContain("邻居已经报过");
        assertThat(TestResident.of(program).says("9号楼1单元401卧室没电了")).doesNotContain("邻居已经报过");
        assertThat(TestResident.of(program).says("9号楼1单元501我家停电了")).contains("邻居已经报过");
    }

    @ParameterizedTest
    @CsvSource({
        "坏了三天了, 6号楼2单元, 幸福里6号楼2单元",
        "不知道, 在篮球场旁边, 幸福里（篮球场旁边）",
        "五楼, 6号楼3单元, 幸福里6号楼3单元5层",
        "2单元, 7号楼, 幸福里7号楼2单元",
        "302, 8号楼1单元, 幸福里8号楼1单元302",
        "我家门口, 我住3号楼2单元501, 幸福里3号楼2单元501"
    })
    void aLatePlaceReachesTheTicket(String answer, String later, String place) {
        auntLi.says("灯坏了");
        auntLi.reports(answer);

        auntLi.says(later);

        assertThat(herTickets("place_text")).containsExactly(place);
    }

    @Test
    void aSpotGoesToTheResidentsEstate() {
        auntLi.says("我住3号楼2单元501");

        assertThat(auntLi.says("篮球场的灯坏了")).contains("篮球场", "物业").doesNotContain("501");
    }

    private List<Object> herTickets(String column) {
        return new ResidentTickets(program, auntLi).each(column);
    }
}
