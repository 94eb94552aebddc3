package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.community.StaffId;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A repairer answers as in any chat, and the job's record stays true. */
@Tag(Tags.SLOW)
class JobTalkIT extends TownStories {

    private static final String TAP = "5号楼1单元301我家厨房水龙头坏了";

    private final TestResident auntLi = TestResident.of(program);

    @ParameterizedTest
    @CsvSource({
        "收到, ACCEPTED",
        "好, ACCEPTED",
        "知道了, ACCEPTED",
        "吃完饭就去, ACCEPTED",
        "马上到, IN_PROGRESS",
        "水龙头换好了, ACCEPTED",
        "他家电话多少, DISPATCHED",
        "这家人事真多, DISPATCHED"
    })
    void anyStepOfTheWorkAcceptsTheJob(String words, TicketStatus status) {
        TicketNumber job = offered(auntLi, TAP);

        fitterZhao.says(words);

        assertThat(ticket(job).status()).isEqualTo(status);
        assertThat(program.rows("select 1 from ticket")).hasSize(1);
    }

    @Test
    void aQuestionGetsTheCardAndTheNumberIsStoredMasked() {
        TicketNumber job = offered(auntLi, TAP);
        auntLi.says("13912340002");

        assertThat(fitterZhao.says("他家电话多少")).contains("5号楼1单元301", "水龙头", "139****0002", "msgmenucontent=接单");
        weChat.awaitPush(fitterZhao.openId(), "的电话：13912340002");
        assertThat(program.rows("select 1 from message where notice = 'work-number' and content like '%13912340002%'"))
                .isEmpty();
        assertThat(fitterZhao.taps(job.toString(), "接单")).contains("接单了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"哎呀弄错了，这个还没修", "撤回"})
    void aJobIsClosedWithOneConfirmationAndCanBeTakenBack(String regret) {
        TicketNumber job = offered(auntLi, TAP);

        assertThat(fitterZhao.says("修好了")).contains("5号楼1单元301", "要办结吗");
        assertThat(fitterZhao.says("嗯")).contains("办结了");
        assertThat(fitterZhao.says(regret)).contains("办结撤销了");

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.ACCEPTED);
        assertThat(toResident()).contains("还没有办完").doesNotContain("弄错了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"哎呀弄错了，这个还没修", "还没弄完呢", "得等配件"})
    void wordsThatAreNoResultCloseNothing(String words) {
        TicketNumber job = offered(auntLi, TAP);
        assertThat(fitterZhao.says("办结")).contains("怎么办好的");

        fitterZhao.says(words);

        assertThat(ticket(job).status().isOpen()).isTrue();
        assertThat(toResident()).doesNotContain(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            换了个阀芯，这家人真难缠 | 难缠
            阀芯没货得等两天，这老太太真啰嗦 | 啰嗦
            """)
    void aConfirmedStepKeepsAnAsideInternal(String words, String aside) throws Exception {
        TicketNumber job = offered(auntLi, TAP);

        assertThat(fitterZhao.says(words)).contains("居民会看到").doesNotContain(aside);
        fitterZhao.says("是");

        assertThat(ticket(job).status()).isIn(TicketStatus.RESOLVED, TicketStatus.WAITING);
        assertThat(toResident()).doesNotContain(aside);
        assertThat(page("/inbox/tickets/" + job).text()).contains(aside);
    }

    @ParameterizedTest
    @ValueSource(strings = {"办不了 / 我修不了，得叫电梯公司来", "往上报"})
    void whatTheRepairerCannotMendGoesUpAndStaysOpen(String messages) {
        TicketNumber job = offered(auntLi, "5号楼1单元电梯按钮坏了");

        Stream.of(messages.split(" / ")).forEach(fitterZhao::says);

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.DISPATCHED);
        assertThat(ticket(job).level()).isEqualTo(Level.COMMUNITY);
    }

    @Test
    void whatAContractorMustMendStaysHis() {
        TicketNumber job = offered(auntLi, "5号楼1单元电梯按钮坏了");

        assertThat(fitterZhao.says("电梯的我也弄不了，得叫电梯公司")).contains("等厂家", "还留在您手上");
        fitterZhao.says("是");

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.WAITING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"转给陈师傅", "我忙不过来，转给老陈吧 / 是"})
    void aNamedColleagueIsNotAskedFor(String messages) {

        TicketNumber job = offered(auntLi, TAP);

        Stream.of(messages.split(" / ")).forEach(fitterZhao::says);

        assertThat(String.valueOf(ticket(job).assignee().value())).isEqualTo(staffId("陈秀英"));
    }

    @ParameterizedTest
    @CsvSource({"阀芯没货得买，估计后天到 / 是, 2", "等配件 / 阀芯要订 / 两三天吧, 3", "等配件 阀芯五天到货, 5", "敲了半天门没人 / 对, 3"})
    void theDaysOfAHoldAreAskedForAtMostOnce(String messages, int days) {
        TicketNumber job = offered(auntLi, TAP);

        Stream.of(messages.split(" / ")).forEach(fitterZhao::says);

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.WAITING);
        assertThat(LocalDate.ofInstant(ticket(job).dueAt(), clock.getZone())).isEqualTo(today().plusDays(days));
    }

    @Test
    void thePlaceOrTheThingPicksAmongSeveralJobs() {
        TicketNumber tap = offered(auntLi, TAP);
        TicketNumber lamp = offered(TestResident.of(program), "6号楼2单元楼道灯不亮");
        TicketNumber heating = offered(TestResident.of(program), "7号楼1单元202我家暖气不热");

        fitterZhao.says("这几个我都接了");
        assertThat(List.of(tap, lamp, heating)).allMatch(job -> ticket(job).status() == TicketStatus.ACCEPTED);
        assertThat(fitterZhao.says("301弄好了")).contains("5号楼1单元301").doesNotContain("202");
        assertThat(fitterZhao.says("不是，是6号楼那个")).contains("6号楼2单元", "要办结吗");
        fitterZhao.says("对");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.RESOLVED);
        assertThat(ticket(tap).status()).isEqualTo(TicketStatus.ACCEPTED);
        assertThat(fitterZhao.says("水龙头和暖气都弄好了")).contains("301", "202");
        fitterZhao.says("是");
        assertThat(List.of(tap, heating)).allMatch(job -> ticket(job).status() == TicketStatus.RESOLVED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            对，就是这家      | RESOLVED
            结了吧            | RESOLVED
            是的，不过还在滴  | ACCEPTED
            还没呢差个零件    | ACCEPTED
            转吧              | ACCEPTED
            """)
    void onlyAYesCloses(String answer, TicketStatus status) {
        TicketNumber job = offered(auntLi, TAP);
        fitterZhao.says("修好了");

        fitterZhao.says(answer);

        assertThat(ticket(job).status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"是, RESOLVED, DISPATCHED", "收到, ACCEPTED, ACCEPTED"})
    void aPhotoAndAnOfferLeaveTheQuestionOpen(String answer, TicketStatus first, TicketStatus second) {
        TicketNumber job = offered(auntLi, TAP);
        fitterZhao.says("修好了");
        assertThat(fitterZhao.sendsPicture("the-tap")).contains("照片记到");
        TicketNumber next = offered(TestResident.of(program), "6号楼2单元楼道灯不亮");

        fitterZhao.says(answer);

        assertThat(ticket(job).status()).isEqualTo(first);
        assertThat(ticket(next).status()).isEqualTo(second);
    }

    @Test
    void aDisputeThatTheStewardGivesUpGoesToTheCommunity() {
        TicketNumber job = auntLi.reports("5号楼1单元楼上半夜装修太吵了");
        hears(stewardChen, "派给您一单");

        stewardChen.says("我劝不动，得让社区出面");
        stewardChen.says("对，报上去吧");

        assertThat(ticket(job).level()).isEqualTo(Level.COMMUNITY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"热水器漏电，叫他们先别用", "窗扇快掉了，叫他们别推，小孩离远点", "总阀我关了，让他家先别开"})
    void aWarningReachesStaffAndClosesNothing(String warning) {
        TicketNumber job = offered(auntLi, TAP);

        assertThat(fitterZhao.says(warning)).contains("也转给工作人员了", ">告诉住户<").doesNotContain("要办结吗");

        assertThat(ticket(job).status().isOpen()).isTrue();
        assertThat(toResident()).doesNotContain(warning);
    }

    @Test
    void aWarningBesideAResultReachesStaffAndTheJobCanBeClosed() {
        TicketNumber job = offered(auntLi, TAP);

        assertThat(fitterZhao.says("换了阀芯，让他们别使劲拧")).contains("也转给工作人员了", "要办结吗");
        fitterZhao.says("是");

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    @Test
    void aWarningThatStillWaitsDoesNotSwallowTheNext() {
        TicketNumber job = offered(auntLi, TAP);
        assertThat(fitterZhao.says("总阀我关了，让他家先别开")).contains("也转给工作人员了");

        assertThat(fitterZhao.says("换了阀芯，让他们别使劲拧")).contains("要办结吗");
        fitterZhao.says("是");

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    @Test
    void aRepairerIsNotSentToTheirOwnAlarm() {
        fitterZhao.says("我被困在电梯里了");
        hears(convenor, "还没有人接，请安排");
        fitterZhao.says("7号楼1单元");
        hears(convenor, "7号楼1单元");

        assertThat(heard(fitterZhao, "")).noneMatch(text -> text.contains("派给您"));
    }

    @Test
    void aRepairersAlarmGoesToTheNextColleague() {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile("people.csv", """
                name,role,scope,rank,duty
                孙师傅,物业维修,幸福里,2,
                """)))
                .block();
        TestResident fitterSun = linked("孙师傅");

        fitterZhao.says("我被困在7号楼1单元电梯里了");

        assertThat(hears(fitterSun, "被困")).contains("派给您");
    }

    @Test
    void aResolutionOfSomebodyElseIsNotTakenBack() {
        TicketNumber job = offered(auntLi, TAP);
        fitterZhao.says("收到");
        wangFang.resolves(job, "居民说好了");

        assertThat(fitterZhao.taps(job.toString(), "撤销办结")).contains("不能撤销");
        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    @Test
    void aJobAndALeaveComeBeforeAnOwnReport() {
        TicketNumber job = offered(auntLi, TAP);
        fitterZhao.says("收到");
        TicketNumber own = fitterZhao.reports("我刚巡楼看见3号楼3单元四楼消防栓玻璃碎了");

        assertThat(fitterZhao.says("水龙头换好了")).contains("编号 " + job, "要办结吗");
        fitterZhao.says("不是");
        assertThat(fitterZhao.says("我腰扭了，这两天去不了了")).contains("回来上班");
        assertThat(ticket(own).summary()).doesNotContain("水龙头", "腰");
    }

    @ParameterizedTest
    @ValueSource(strings = {"换吧，钱怎么给", "好的"})
    void theAnswerToAPriceReachesTheRepairer(String answer) {
        offered(auntLi, TAP);
        fitterZhao.says("收到");
        fitterZhao.says("这家人真抠，换个新的要三十五块钱，问问住户换不换");
        assertThat(hears(auntLi, "三十五块钱，换不换")).doesNotContain("抠");
        aMomentPasses();

        auntLi.says(answer);

        hears(fitterZhao, "）：" + answer);
    }

    @Test
    void onlyTheFirstFailedRepairReturnsToTheSameRepairer() {
        TicketNumber job = offered(auntLi, TAP);
        StaffId repairer = ticket(job).assignee();

        failsToMend(job, "换了阀芯");
        assertThat(ticket(job).assignee()).isEqualTo(repairer);
        assertThat(ticket(job).level()).isEqualTo(Level.COMMUNITY);
        hears(convenor, "原来的师傅");

        auntLi.says("还在滴水");
        clock.goOn(Duration.ofHours(1));
        failsToMend(job, "又紧了一遍");
        assertThat(ticket(job).assignee()).isNull();
    }

    @Test
    void aReturnedJobThatNobodyAcceptsGoesToTheOffice() {
        TicketNumber job = offered(auntLi, TAP);
        failsToMend(job, "换了阀芯");

        clock.goOn(Duration.between(clock.instant(), ticket(job).dueAt()).plusMinutes(1));

        hears(convenor, "还没有人接");
        assertThat(ticket(job).assignee()).isNull();
    }

    private void failsToMend(TicketNumber job, String result) {
        fitterZhao.says("办结 " + job + " " + result);
        hears(auntLi, result);
        aMomentPasses();
        assertThat(auntLi.says("没修好")).contains("重新打开");
    }

    private static TicketNumber offered(TestResident resident, String report) {
        TicketNumber job = resident.reports(report);
        hears(fitterZhao, "派给您一单，编号 " + job);
        aMomentPasses();
        return job;
    }

    private String toResident() {
        return program.rows("select content from message where direction = 'out' and resident_id = " + idOf(auntLi))
                .toString();
    }
}
