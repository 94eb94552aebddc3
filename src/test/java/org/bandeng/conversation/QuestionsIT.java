package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A question gets an answer or reaches a person, and no message meets silence. */
@Tag(Tags.SLOW)
class QuestionsIT extends TownStories {

    private final TestResident auntLi = TestResident.of(program);

    @Test
    void aQuestionBeforeThePlaceGoesOnTheTicket() {
        String asked = auntLi.says("楼道灯坏了");

        assertThat(auntLi.says("来人要钱不"))
                .startsWith("费用我说不准")
                .contains("登记好了", "地点")
                .doesNotContain(asked);
        assertThat(auntLi.says("你是真人还是机器")).contains("不是真人").doesNotContain(asked);
        assertThat(auntLi.says("7号楼4单元")).contains("编号");
        assertThat(hers("place_text")).singleElement().asString().contains("7号楼4单元");
        assertThat(hers("summary")).singleElement().asString().contains("来人要钱不").doesNotContain("真人");
    }

    @Test
    void aQuestionInAReportIsPassedOnWithIt() {
        assertThat(auntLi.says("8号楼4单元的单元门关不上了 修这个收费吗")).contains("费用", "编号");
        assertThat(hers("summary")).singleElement().asString().contains("收费吗");
    }

    @Test
    void aQuestionBesideThePlaceIsAnswered() {
        auntLi.says("厨房下水道堵了");

        assertThat(auntLi.says("我问你是不是真人 我家是9号楼4单元202")).contains("不是真人", "编号", "9号楼4单元202");
    }

    @Test
    void aTenantIsToldThatSheMayReport() {
        assertThat(auntLi.says("房子是我租的 能在这报修吗")).startsWith("可以");
        assertThat(hers("number")).isEmpty();
    }

    @Test
    void thePropertyOfficeGetsNobodyElsesNumber() {
        assertThat(auntLi.says("物业电话多少啊 今天有人上班吗"))
                .doesNotContain("95598", "12345")
                .contains("答复");
        assertThat(hers("category")).containsExactly("policy-question");
    }

    @Test
    void aProtestAfterAnAnswerMakesOneEnquiry() {
        auntLi.says("大件垃圾怎么扔");
        auntLi.says("你不就是物业吗");
        auntLi.says("我就问旧沙发往哪扔");

        assertThat(hers("category")).containsExactly("policy-question");
    }

    @Test
    void aQuestionAboutADrillIsNoReport() {
        assertThat(auntLi.says("听说下周有消防演习 警报会响吗 怕吓着孩子")).doesNotContain("位置");
        assertThat(hers("category")).containsExactly("policy-question");
    }

    @Test
    void theFirstMessageAfterStaffAndALongWaitGetALine() {
        TicketNumber number = withStaff("10号楼4单元的声控灯不亮", "明天上午还是下午方便？");

        assertThat(auntLi.says("上午吧")).isEqualTo("收到，您这句话工作人员看得到。");
        assertThat(auntLi.says("下午要接孩子")).isEmpty();
        assertThat(auntLi.says("看见了吗")).contains("都收到了");
        clock.goOn(Duration.ofMinutes(10));
        assertThat(auntLi.says("我还等着")).contains("都收到了");
        wangFang.writes(number, "好的，就上午。");
        weChat.awaitPush(auntLi.openId(), "好的，就上午。");
        aMomentPasses();
        assertThat(auntLi.says("行")).isEqualTo("收到，您这句话工作人员看得到。");
    }

    @Test
    void aRatingAndAConfirmationAreUnderstoodBesideStaff() {
        TicketNumber number = withStaff("11号楼4单元电梯按钮不亮", "我们去看看。");

        assertThat(auntLi.says("不用来了 撤了吧")).contains("撤回");
        assertThat(auntLi.says("不是")).contains("接着办");
        wangFang.does(TicketAction.RESOLVE, number, "换了按钮");
        wangFang.writes(number, "麻烦您打个分。");
        weChat.awaitPush(auntLi.openId(), "麻烦您打个分。");
        aMomentPasses();
        assertThat(auntLi.says("5")).contains("5 分");
    }

    @Test
    void anAnswerReachesTheWaitingRepairerBesideStaff() {
        TicketNumber number = auntLi.reports("9号楼4单元402厨房的插座松了");
        fitterZhao.says("接单 " + number);
        fitterZhao.says("等居民 " + number + " 钥匙在谁那里");
        fitterZhao.says("2");
        assertThat(hers("status")).containsExactly("waiting");
        wangFang.writes(number, "师傅问您钥匙在谁那里。");

        auntLi.says("钥匙在门卫那里");

        assertThat(hers("status")).doesNotContain("waiting");
    }

    @Test
    void anAlarmTakesItsFinerPlaceToTheTicketThatItRaises() {
        auntLi.reports("8号楼楼下的电表箱门坏了");

        assertThat(auntLi.says("8号楼2单元电表箱着火了")).contains("119", "幸福里8号楼2单元");

        assertThat(hers("urgent || place_text")).contains("true幸福里8号楼2单元");
    }

    @Test
    void aWishForErasureIsNoWithdrawal() {
        auntLi.reports("12号楼4单元对门邻居老跟我吵架 想请社区调解");

        assertThat(auntLi.says("删除我的信息")).contains("删除个人信息", "转给工作人员");
        assertThat(hers("open")).containsExactly(true);
    }

    @Test
    void aRepairersMistypedNumberIsNamed() {
        for (String words : List.of("98765 灯换好了", "办结 98765 换了灯泡", "接单98765", "楼道灯修好了 98765")) {
            assertThat(fitterZhao.says(words)).as(words).contains("98765 不在您手上");
        }
    }

    private TicketNumber withStaff(String report, String message) {
        TicketNumber number = auntLi.reports(report);
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.writes(number, message);
        weChat.awaitPush(auntLi.openId(), message);
        aMomentPasses();
        return number;
    }

    private List<Object> hers(String column) {
        return new ResidentTickets(program, auntLi).each(column);
    }
}
