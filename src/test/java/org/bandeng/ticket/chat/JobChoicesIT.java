package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.bandeng.community.ResidentId;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.SlaJobs;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the bot is unsure, the repairer taps what he meant, and nothing that either side says is dropped. */
@Tag(Tags.SLOW)
class JobChoicesIT extends JobStories {

    @ParameterizedTest
    @ValueSource(strings = {"角阀锈死了 连软管一起换45", "二楼的换了 五楼的没灯泡了", "换好了 收了40"})
    void anAmountOrUnfinishedWorkIsNotClosedByAYes(String words) {
        TicketNumber job = accepted(LOCK);

        assertThat(fitterZhao.says(words))
                .contains(">修好了<", ">要等<", ">报价<", ">告诉住户<")
                .doesNotContain("要办结吗");
        assertThat(fitterZhao.says("嗯")).contains("还没有动", ">修好了<");

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.ACCEPTED);
        assertThat(sentTo(auntLi)).doesNotContain(words.substring(0, 3));
    }

    @ParameterizedTest
    @CsvSource({"开关换好了 25块没给, 修好了, 已办结：", "锁芯锈死了 换新的45 这家人真抠, 报价, 报价 45 元："})
    void heReadsBeforehandWhatHisTapShows(String words, String caption, String notice) {
        accepted(LOCK);
        String choice = fitterZhao.says(words);

        tapsLink(fitterZhao, choice, caption);

        assertThat(hears(auntLi, notice))
                .contains(notice + found(choice, "居民会看到“(.+?)”"))
                .doesNotContain("没给", "抠");
    }

    @Test
    void anAnswerWithARemarkWaitsForHisTap() {
        accepted(LOCK);
        auntLi.says("锁芯是铜的吗");
        hears(fitterZhao, "是铜的吗");
        aMomentPasses();

        String choice = fitterZhao.says("是铜的，质保一年");
        assertThat(sentTo(auntLi)).doesNotContain("质保");
        tapsLink(fitterZhao, choice, "告诉住户");

        hears(auntLi, "是铜的，质保一年");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1337修好了", "1086报价100", "7号楼2单元301玻璃换好了，收了450"})
    void newsOfAnotherJobStaysOffHisOwn(String words) {
        TicketNumber job = accepted(LOCK);
        int version = ticket(job).version();

        assertThat(fitterZhao.says(words)).doesNotContain(">修好了<", "要办结吗");

        assertThat(ticket(job).version()).isEqualTo(version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"301不修了", "人家不修了", "她说太贵先不换了"})
    void aRepairThatIsCalledOffIsNotRecordedAsFixed(String words) {
        TicketNumber job = accepted(LOCK);

        fitterZhao.says(words);
        fitterZhao.says("是");

        assertThat(ticket(job).outcome()).isEqualTo(Resolution.EXPLAINED);
        hears(auntLi, "还想修");
    }

    @Test
    void aTapOnAnOldChoiceSendsItsOwnWords() {
        accepted(LOCK);
        String first = fitterZhao.says("手上有个活 半个钟头");
        fitterZhao.says("这家人事真多");

        tapsLink(fitterZhao, first, "告诉住户");

        assertThat(hears(auntLi, "半个钟头")).contains("赵师傅");
        assertThat(sentTo(auntLi)).doesNotContain("事真多");
    }

    @Test
    void unfinishedWorkIsNoResultHoursLater() {
        TicketNumber job = accepted(LOCK);
        String choice = fitterZhao.says("二楼的换了 五楼的没灯泡了");
        clock.goOn(Duration.ofHours(2));

        assertThat(tapsLink(fitterZhao, choice, "修好了")).contains("怎么办好的");

        assertThat(ticket(job).status().isOpen()).isTrue();
    }

    @Test
    void aColleagueCannotUseHisChoice() {
        TicketNumber job = accepted(LOCK);

        tapsLink(stewardChen, fitterZhao.says("换好了 收了40"), "修好了");

        assertThat(ticket(job).status().isOpen()).isTrue();
        assertThat(priceOf(job).paid()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"闭门器坏了 库里没有 得订, PARTS", "门禁是主板坏了 得厂家来, CONTRACTOR"})
    void aJobWaitsAndStaysHis(String words, OnHold.Reason reason) {
        TicketNumber job = accepted("5号楼1单元单元门关不上");
        StaffId fitter = ticket(job).assignee();

        fitterZhao.says(words);
        fitterZhao.says("是");
        hears(auntLi, "在等");
        clock.goOn(Duration.ofDays(2));
        program.bean(SlaJobs.class).run().block();

        assertThat(ticket(job).waiting().what()).isEqualTo(reason);
        assertThat(ticket(job).assignee()).isEqualTo(fitter);
    }

    @Test
    void aWaitWithoutAReasonAsksWhatFor() {
        TicketNumber job = accepted(LOCK);

        String which = tapsLink(fitterZhao, fitterZhao.says("二楼的换了 五楼的没灯泡了"), "要等");
        tapsLink(fitterZhao, which, "等配件");

        assertThat(ticket(job).waiting().what()).isEqualTo(OnHold.Reason.PARTS);
        hears(auntLi, "五楼的没灯泡了");
    }

    @Test
    void aWaitOfMonthsReachesTheOffice() {
        accepted("5号楼1单元门口台阶碎了");

        assertThat(fitterZhao.says("天太冷抹不了 开春再说")).contains("派单员同意", "等配件");

        assertThat(isWithStaff()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"换人, DISPATCHED", "请住户自己找, RESOLVED", "上报, DISPATCHED"})
    void whatTheCompanyMayNotTouchIsAskedAboutOnce(String choice, TicketStatus status) {
        TicketNumber job = accepted("5号楼1单元302燃气灶打不着火");
        StaffId fitter = ticket(job).assignee();

        tapsLink(fitterZhao, fitterZhao.says("燃气的咱不能动 让他找燃气公司"), choice);

        assertThat(ticket(job).status()).isEqualTo(status);
        assertThat(fitter.equals(ticket(job).assignee())).isEqualTo(status == TicketStatus.RESOLVED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"门禁厂家来换了主板 能刷了", "办结 1010 厂家换了主板"})
    void theHolderConfirmsAFormerAssigneesResult(String words) {
        TicketNumber job = accepted("5号楼1单元门禁刷卡没反应");
        fitterZhao.says("往上报");
        clock.goOn(Duration.ofMinutes(40));

        assertThat(fitterZhao.says(words.replace("1010", job.toString()))).contains("核实");
        assertThat(ticket(job).status().isOpen()).isTrue();
        taps(convenor, "原来的办单人", "办好了");

        assertThat(hears(auntLi, "已办结")).contains("换了主板");
    }

    @Test
    void aQuestionReachesHimWholeAndHisHourAnswersIt() {
        TicketNumber job = accepted(LOCK);

        auntLi.says("明天几点来？我上午在");
        hears(fitterZhao, "明天几点来？我上午在");
        aMomentPasses();
        fitterZhao.says("八点半");

        assertThat(ticket(job).proposal().start())
                .isEqualTo(today().plusDays(1)
                        .atTime(8, 30)
                        .atZone(clock.getZone())
                        .toInstant());
    }

    @Test
    void anHourWithoutADayIsPassedOnAsItIs() {
        TicketNumber job = accepted(LOCK);
        auntLi.says("钥匙插得进去");
        auntLi.says("几点来");
        hears(fitterZhao, "几点来");
        aMomentPasses();

        fitterZhao.says("八点半");

        hears(auntLi, "跟您说：八点半");
        assertThat(ticket(job).proposal()).isNull();
    }

    @Test
    void aRequestToTheOfficeProposesNoVisit() {
        TicketNumber job = accepted(LOCK);

        assertThat(fitterZhao.says("明天上午九点停 你们通知一下")).contains("转给办公室");

        assertThat(isWithStaff()).isTrue();
        assertThat(ticket(job).proposal()).isNull();
    }

    @Test
    void hisOwnVisitIsNoWaitForAContractor() {
        TicketNumber job = accepted(LOCK);

        fitterZhao.says("明天下午三点上门");

        assertThat(ticket(job).proposal()).isNotNull();
    }

    @Test
    void hisAlarmIsAtHisJob() {
        TicketNumber job = accepted(LOCK);

        fitterZhao.says("着火了 快来人");

        assertThat(program.value("select place_text from ticket where urgent"))
                .isEqualTo(ticket(job).placeText());
        hears(convenor, "在办的单");
        fitterZhao.says("7号楼2单元");
        assertThat(program.value("select place_text from ticket where urgent").toString())
                .contains("7号楼2单元");
    }

    @ParameterizedTest
    @CsvSource({"等居民, false", "报价, true"})
    void hisAlarmIsAtAWaitingJobOnlyDuringAQuote(String command, boolean there) {
        TicketNumber job = accepted(LOCK);
        fitterZhao.says(command + " " + job + (there ? " 45 换锁芯" : " 家里没人 等2天"));
        assertThat(ticket(job).waiting().what()).isEqualTo(OnHold.Reason.RESIDENT);

        fitterZhao.says("着火了 快来人");

        assertThat(program.value("select place_text from ticket where urgent"))
                .isEqualTo(there ? ticket(job).placeText() : "");
    }

    @Test
    void hisVoiceGetsNoMenu() {
        accepted(LOCK);
        String voice = fitterZhao.message(
                "voice", "<MediaId>v</MediaId><Format>amr</Format><MsgId>" + TestResident.nextMsgId() + "</MsgId>");

        assertThat(TestResident.textOf(fitterZhao.posts(voice).body()))
                .contains("打几个字")
                .doesNotContain("灯不亮");
        assertThat(fitterZhao.says("锁芯换了 好了")).contains("要办结吗");
    }

    private static boolean isWithStaff() {
        return program.bean(ResidentRepository.class)
                .find(new ResidentId(Long.parseLong(idOf(fitterZhao))))
                .block()
                .isWithStaff();
    }
}
