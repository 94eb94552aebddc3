package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.bandeng.support.Clerk;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A guess never withdraws a ticket or calls it solved, and a withdrawal can be taken back. */
@Tag(Tags.SLOW)
class ConfirmationIT {

    private static final String LAMP = "6号楼3单元楼道灯坏了";
    private static final String DRAIN = "7号楼1单元门口下水道堵了";

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);
    private final ResidentTickets tickets = new ResidentTickets(program, auntLi);

    @BeforeEach
    void thePlatformWorks() {
        TestEnvironment.weChat().works();
    }

    @ParameterizedTest
    @ValueSource(strings = {"登记了吧？", "该修了吧", "我要投诉你们不作为", "这礼拜能不能解决了", "[握手]", "不用修了", "退出", "灯亮了", "撤回？"})
    void wordsAloneEndNoTicket(String words) {
        auntLi.reports(LAMP);

        assertThat(auntLi.says(words)).isNotEmpty().doesNotContain("撤回了", "太好了");

        assertThat(tickets.each("open")).containsExactly(true);
    }

    @ParameterizedTest
    @CsvSource({"是, false", "对，撤了吧, false", "不是, true", "好的, true", "要修, true", "不用撤, true", "是 你们到底管不管, true"})
    void onlyAnExactYesWithdraws(String answer, boolean open) {
        auntLi.reports(LAMP);
        assertThat(auntLi.says("不用修了")).contains("要撤回");

        auntLi.says(answer);

        assertThat(tickets.each("open")).containsExactly(open);
        assertThat(tickets.notes().get(0).toString()).contains("不用修了");
    }

    @Test
    void aYesAfterStaffWroteIsForThem() {
        TicketNumber number = auntLi.reports(LAMP);
        auntLi.says("不用修了");
        Staff.wangFang(program).writes(number, "是三楼那盏吗？");

        auntLi.says("是");

        assertThat(tickets.each("open")).containsExactly(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sent_at = now()", "sent_at = null, status = 'unconfirmed'"})
    void aYesAfterAHeldMessageArrivedIsForItsSender(String arrival) {
        TicketNumber number = auntLi.reports(LAMP);
        String herself = "resident_id = (select id from resident where open_id = '%s')".formatted(auntLi.openId());
        Staff.wangFang(program).writes(number, "是三楼那盏吗？");
        TestEnvironment.weChat().awaitPush(auntLi.openId(), "是三楼那盏吗");
        await().until(() -> program.rows("select 1 from delivery where status <> 'sent' and " + herself)
                .isEmpty());
        assertThat(auntLi.says("不用修了")).contains("要撤回");
        program.rows("update delivery set " + arrival + " where " + herself);
        program.rows(
                "update delivery_attempt set started_at = now() where message_id in (select message_id from delivery where "
                        + herself + ")");

        auntLi.says("是");

        assertThat(tickets.each("open")).containsExactly(true);
    }

    @Test
    void anOldQuestionCannotBeAnswered() {
        auntLi.reports(LAMP);
        auntLi.says("不用修了");
        program.rows("update message set created_at = created_at - interval '4 hours'"
                + " where resident_id = (select id from resident where open_id = '%s')".formatted(auntLi.openId()));

        auntLi.says("是");

        assertThat(tickets.each("open")).containsExactly(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"谁说两个都不用了", "为什么两个都撤", "都撤？", "2？", "不是", "1别撤", "留1", "2还要", "两个"})
    void aProtestChoosesNoTicket(String words) {
        auntLi.reports(LAMP);
        auntLi.reports(DRAIN);
        assertThat(auntLi.says("两个都不用了")).contains("哪一件");

        auntLi.says(words);

        assertThat(tickets.each("open")).startsWith(true, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"灯修好了 另外9号楼4单元电梯坏了", "灯不用修了，9号楼2单元下水道堵了"})
    void aReportBehindAnEndGetsItsTicket(String words) {
        auntLi.reports(LAMP);

        auntLi.reports(words);

        assertThat(tickets.each("open")).containsExactly(true, true);
    }

    @Test
    void aReportAfterAWithdrawalIsNoObjection() {
        auntLi.reports(LAMP);
        auntLi.says("撤回");
        auntLi.says("有人乱扔东西没人管");

        auntLi.reports("7号楼2单元");

        assertThat(tickets.each("open || ' ' || words").get(1).toString()).startsWith("true 有人乱扔东西");
    }

    @ParameterizedTest
    @ValueSource(strings = {"登记了吧", "你们不管了是吧", "算了你们也不懂"})
    void aGuessDropsNoReportThatIsBeingTaken(String words) {
        auntLi.says("路灯不亮");
        assertThat(auntLi.says(words)).doesNotContain("不登记了");

        auntLi.reports("9号楼3单元");

        assertThat(tickets.each("category")).containsExactly("lighting");
    }

    @Test
    void aConfirmedCancellationDropsTheReport() {
        auntLi.says("路灯不亮");
        assertThat(auntLi.says("算了 我叫我儿子换")).contains("不报了吗");

        assertThat(auntLi.says("是")).contains("不登记了");
    }

    @Test
    void ticketsWithdrawnTogetherAreRestoredTogether() {
        auntLi.reports(LAMP);
        auntLi.reports(DRAIN);
        auntLi.says("撤回");
        auntLi.says("都撤");
        assertThat(tickets.each("open")).containsExactly(false, false);
        program.rows("update ticket set updated_at = now() where number in "
                + tickets.each("number").toString().replace('[', '(').replace(']', ')'));

        auntLi.says("恢复");

        assertThat(tickets.each("open")).containsExactly(true, true);
        assertThat(auntLi.says("恢复")).contains("没有撤回的事");
    }

    @Test
    void wordsThatFitAnEarlierTicketAreNotPutOnTheLatest() {
        auntLi.reports("5号楼4单元202的老聂跟我吵架 想请人调解");
        auntLi.reports("3号楼4单元信报箱坏了");

        auntLi.says("老聂昨晚又来砸门了");

        assertThat(tickets.notes().get(1).toString()).doesNotContain("老聂");
    }

    @Test
    void anotherMessageDropsTheQuestion() {
        auntLi.reports(LAMP);
        auntLi.says("不用修了");
        auntLi.reports(DRAIN);

        auntLi.says("是");

        assertThat(tickets.each("open")).containsExactly(true, true);
    }

    @Test
    void aTicketCountsAsSolvedAfterAYes() {
        auntLi.reports(LAMP);
        assertThat(auntLi.says("灯亮了")).contains("解决了吗");

        assertThat(auntLi.says("是")).contains("核实后办结");

        assertThat(tickets.notes().get(0).toString()).contains("灯亮了", "居民确认已经解决");
    }

    @Test
    void theExactCommandWithdrawsAtOnce() {
        auntLi.reports(LAMP);
        TicketNumber drain = auntLi.reports(DRAIN);

        assertThat(auntLi.says("撤回 " + drain)).contains("撤回了", "恢复");
        assertThat(tickets.each("open")).containsExactly(true, false);

        auntLi.says("撤回");
        assertThat(tickets.each("open")).containsExactly(false, false);
    }

    @Test
    void theCommandAloneDoesNotChooseBetweenTickets() {
        auntLi.reports(LAMP);
        auntLi.reports(DRAIN);

        assertThat(auntLi.says("撤回")).contains("要撤回");

        assertThat(tickets.each("open")).containsExactly(true, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"恢复", "谁让你撤了", "还是来修吧"})
    void theResidentRestoresTheSameTicket(String words) {
        TicketNumber number = auntLi.reports(LAMP);
        auntLi.says("撤回");

        String reply = auntLi.says(words);

        assertThat(reply.contains("回复“是”") ? auntLi.says("是") : reply).contains(number + "", "恢复了");
        assertThat(tickets.each("status")).containsExactly("dispatched");
    }

    @Test
    void anObjectionInOtherWordsOpensNoTicket() {
        auntLi.reports(LAMP);
        auntLi.says("撤回");

        assertThat(auntLi.says("你们怎么能这样办事情呢真是的")).contains("恢复");
        auntLi.says("是");

        assertThat(tickets.each("open")).containsExactly(true);
    }

    @Test
    void afterADayOnlyStaffRestore() throws Exception {
        TicketNumber number = auntLi.reports(LAMP);
        auntLi.says("撤回");
        program.rows("update ticket set updated_at = updated_at - interval '25 hours' where number = " + number);
        assertThat(auntLi.says("恢复")).contains("超过 24 小时");
        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);

        String page = "/inbox/tickets/" + number;
        clerk.submit(Jsoup.parse(clerk.get(page).body()), page + "/restore", Map.of());

        assertThat(tickets.each("status")).containsExactly("dispatched");
        TestEnvironment.weChat().awaitPush(auntLi.openId(), "又接着办了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"还有个事 9号楼4单元门口井盖裂了", "1号楼3单元301暖气一点都不热", "8号楼2单元楼道灯也不亮了", "4号楼1单元302我家马桶堵了"})
    void aNewReportIsRegisteredAfterStaffReplied(String words) {
        Staff.wangFang(program).writes(auntLi.reports(LAMP), "师傅明天下午三点到。");

        auntLi.reports(words);

        assertThat(tickets.each("words")).containsExactly(LAMP, words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"另外电梯也坏了", "我家马桶堵了", "我家马桶也堵了", "屋顶也漏雨"})
    void theBotFinishesItsReportWhileStaffHaveTheConversation(String words) {
        Staff.wangFang(program).writes(auntLi.reports(LAMP), "师傅明天下午三点到。");
        assertThat(auntLi.says(words)).contains("？");

        auntLi.reports("11号楼2单元");

        assertThat(tickets.each("words")).containsExactly(LAMP, words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"好的 我在家等", "就是6号楼3单元三楼那个灯", "下午不行 上午可以吗", "电话13800000000"})
    void anAnswerToStaffOpensNoTicket(String words) {
        Staff.wangFang(program).writes(auntLi.reports(LAMP), "师傅明天下午三点到。");

        auntLi.says(words);

        assertThat(tickets.each("words")).containsExactly(LAMP);
    }
}
