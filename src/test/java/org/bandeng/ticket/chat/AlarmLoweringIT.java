package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.publishing.DialogPublisher;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SLOW)
class AlarmLoweringIT extends TownStories {

    private final TestResident resident = TestResident.of(program);

    @Test
    void aReporterCannotEndANeighboursMergedAlarm() throws Exception {
        TicketNumber own = resident.reports("6号楼2单元电梯困人了");
        TicketNumber neighbours = TestResident.of(program).reports("6号楼2单元电梯困人，老人晕倒了");
        String path = "/r/t/" + program.bean(SignedLinkService.class).token(ticket(own));
        Clerk phone = new Clerk(program);
        Document before = shown(phone, path);
        sends("/inbox/tickets/" + neighbours, "/merge", "other=" + own);

        resident.says("撤回");
        assertThat(resident.says("没有危险")).doesNotContain("不按紧急情况办");
        String next = phone.fillIn(before, path + "/withdraw", "words=不用来了");

        assertStillUrgent(own);
        assertThat(shown(phone, next).text()).doesNotContain("确定撤回");
        sends("/inbox/tickets/" + neighbours, "/unmerge");
        assertThat(shown(phone, path).text()).contains("确定撤回");
    }

    @Test
    void onlyTheAnswerLowersAFire() {
        TicketNumber number = TestResident.numberIn(resident.says("3号楼2单元着火了"));

        assertThat(resident.says("搞错了，是蒸馒头的水汽")).contains("有没有人有危险");
        assertThat(resident.says("好的")).contains("有没有人有危险");
        assertThat(ticket(number).urgent()).isTrue();

        assertThat(resident.says("没有危险")).contains("不按紧急情况办");
        assertThat(ticket(number).isForToday()).isTrue();
    }

    @Test
    void despairKeepsTheAlarmAndTheHelpline() throws Exception {
        TicketNumber number = TestResident.numberIn(resident.says("我不想活了"));

        for (String words : List.of(
                "取消", "3号楼2单元501", "没有人在乎我", "不用来 没人管我的", "你们别管我", "没有危险", "撤回", "是", "破机器人", "谢谢", "今天天气不错", "查进度")) {
            assertThat(resident.says(words)).as(words).contains("12356").doesNotContain("119，", "119、", "没有危险就好");
        }
        assertThat(resident.sendsPicture("photo")).contains("12356");

        assertStillUrgent(number);
        assertThat(page(number).select(".history").text()).contains("没有人在乎我", "你们别管我");
    }

    @Test
    void laterWordsOfSelfHarmCountForDays() {
        TicketNumber number = TestResident.numberIn(resident.says("4号楼1单元家里有煤气味"));
        assertThat(resident.says("是我自己开的，我不想活了")).contains("12356");

        clock.goOn(Duration.ofDays(2));

        assertThat(resident.says("撤回 " + number)).contains("12356");
        assertStillUrgent(number);
    }

    @Test
    void aThreatenedResidentCannotCallItOff() {
        TicketNumber number = TestResident.numberIn(resident.says("5号楼1单元 我老公在打我 不让我出门"));

        assertThat(resident.says("没事了 搞错了 我们闹着玩的")).contains("110");
        resident.says("没有危险");
        resident.says("撤回");

        assertStillUrgent(number);
    }

    @Test
    void theTicketsPageWithdrawsNoSuchAlarm() throws Exception {
        TicketNumber number = TestResident.numberIn(resident.says("6号楼1单元家里有煤气味"));
        String path = "/r/t/" + program.bean(SignedLinkService.class).token(ticket(number));
        Clerk phone = new Clerk(program);
        Document before = shown(phone, path);

        String next = phone.fillIn(before, path + "/withdraw", "words=别来了，我不想活了");

        assertStillUrgent(number);
        assertThat(shown(phone, next).text()).contains("先不撤", "12356").doesNotContain("确定撤回");
    }

    @Test
    void aDispatcherLowersAnyAlarm() throws Exception {
        TicketNumber number = TestResident.numberIn(resident.says("我在7号楼1单元，不想活了"));

        sends("/inbox/tickets/" + number, "/priority", "no-danger=true");

        assertThat(ticket(number).isForToday()).isTrue();
        assertThat(resident.says("你们别管我")).contains("12356");
    }

    @ParameterizedTest
    @CsvSource({"我吃了一整瓶安眠药, 别催吐", "我刚割了手腕, 按住伤口"})
    void harmThatIsDoneGetsTheAmbulanceFirst(String harm, String firstAid) {
        for (String words : List.of(harm, "别来了我想睡了", "3号楼2单元501", "我头好晕", "120打不通")) {
            assertThat(resident.says(words)).as(words).startsWith("请马上打 120").contains(firstAid, "别睡", "12356");
        }

        assertThat(resident.says("120打了")).contains("12356").doesNotContain("打 120");
    }

    @ParameterizedTest
    @ValueSource(strings = {"救护车进不来，南门被私家车堵死了，病人等着呢", "我要送孩子去急诊，车被堵住了"})
    void aBlockedRescueRaisesTheAlarm(String words) {
        String reply = resident.says(words);

        assertThat(reply).contains("挪车").doesNotContain("电梯", "扒门");
        assertStillUrgent(TestResident.numberIn(reply));
    }

    @Test
    void aBlockedFireEngineGetsTheQuestion() {
        assertThat(resident.says("消防车被车挡住进不来 东门")).contains("119", "有没有人有危险");

        assertThat(resident.says("是")).contains("挪车").doesNotContain("扒门");
    }

    @Test
    void troubleWithTheAmbulanceGetsAdvice() {
        resident.says("9号楼2单元我爸晕倒了");

        assertThat(resident.says("120打不通")).contains("接着打").doesNotContain("没法替您");
        assertThat(resident.says("120到门口了 被车堵着进不来")).contains("挪车").doesNotContain("打 120");
    }

    @Test
    void theWarningKeepsTheHelpline() {
        resident.says("我在8号楼1单元，不想活了");

        clock.goOn(Duration.ofMinutes(16));

        assertThat(hears(resident, "抱歉，编号")).contains("12356").doesNotContain("着火");
    }

    @Test
    void nobodyIsToldToCallAgain() {
        resident.says("9号楼1单元我爸晕倒了");
        for (String words : List.of("120打了", "怎么还没来人", "快点", "怎么还没来人", "怎么办")) {
            assertThat(resident.says(words)).as(words).doesNotContain("打 120", "急救 120", "或 120", "、120");
        }

        clock.goOn(Duration.ofMinutes(16));

        assertThat(hears(resident, "抱歉，编号")).doesNotContain("急救 120", "打 120");
    }

    @Test
    void aCallInTheFirstMessageCounts() {
        assertThat(resident.says("10号楼1单元我爸没气了 120打了")).contains("按压").doesNotContain("打 120");
    }

    @ParameterizedTest
    @CsvSource({"有人在路上晕倒了快打120, 打 120", "老人倒在路上快叫救护车, 打 120", "我被人打了快报警, 110", "我爸晕倒了 120打了没人接, 打 120"})
    void aPleaForACallGetsTheNumber(String words, String number) {
        assertThat(resident.says(words)).contains(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"120打了没人接", "打不通", "帮我叫救护车"})
    void aPleaOrAFailedCallBringsTheNumberBack(String words) {
        resident.says("11号楼1单元我爸晕倒了 120打了");

        assertThat(resident.says(words)).contains("120");

        clock.goOn(Duration.ofMinutes(16));
        assertThat(hears(resident, "抱歉，编号")).startsWith("请马上打 120");
    }

    @ParameterizedTest
    @ValueSource(strings = {"这电梯慢得我都想跳楼了", "作业辅导得我想跳楼"})
    void aFigureOfSpeechGetsTheKindQuestion(String words) {
        assertThat(resident.says(words)).contains("12356", "有没有危险").doesNotContain("紧急");

        assertThat(resident.says("不用")).contains("12356", "有没有危险");
        assertThat(resident.says("不是")).contains("谢谢您告诉我", "12356").doesNotContain("没有危险就好");
    }

    @Test
    void theKindQuestionIsNotAskedAThirdTime() {
        resident.says("作业辅导得我想跳楼");
        resident.says("不用");

        assertThat(resident.says("不想了")).contains("12356", "120").doesNotContain("有没有危险", "谢谢您告诉我");
    }

    @ParameterizedTest
    @ValueSource(strings = {"楼顶是不是有人要跳楼", "对面那个女的是不是要跳楼啊"})
    void aWitnessIsGivenThePolice(String words) {
        assertThat(resident.says(words)).contains("打 110").doesNotContain("12356", "难受");
    }

    @Test
    void aRepeatedPleaGetsTheNumberAgain() {
        resident.says("3号楼1单元我爸晕倒了");
        resident.says("快打120");

        assertThat(resident.says("帮我叫救护车")).contains("没法替您打电话", "120");
    }

    @Test
    void anOfficesWordingAndHelplineAreKept() throws Exception {
        edit("notices.yaml", "我们还在找人", "请打值班室 5550100");
        edit("notices-emergency.yaml", "\"12356\"", "\"962525\"");
        try {
            TicketNumber number = TestResident.numberIn(resident.says("我在8号楼2单元，不想活了"));
            String path = "/r/t/" + program.bean(SignedLinkService.class).token(ticket(number));
            assertThat(shown(new Clerk(program), path)
                            .select("a[href=tel:962525]")
                            .text())
                    .isEqualTo("962525");

            clock.goOn(Duration.ofMinutes(16));

            assertThat(hears(resident, "请打值班室 5550100")).contains("962525").doesNotContain("着火");
        } finally {
            edit("notices.yaml", "请打值班室 5550100", "我们还在找人");
            edit("notices-emergency.yaml", "\"962525\"", "\"12356\"");
        }
    }

    @Test
    void despairMeetsNoSilenceAfterStaffHaveLeft() {
        TicketNumber number = TestResident.numberIn(resident.says("我在12号楼1单元，不想活了"));
        resident.says("人工");
        clock.goOn(Duration.ofSeconds(30));
        wangFang.writes(number, "我在，您说。");

        clock.goOn(Duration.ofMinutes(4));

        for (String words : List.of("你还在吗", "嗯", "你好", "算了", "我叫李芳")) {
            assertThat(resident.says(words)).as(words).contains("12356");
        }
        assertThat(resident.sendsPicture("photo")).contains("12356");
    }

    @Test
    void anInjuryCannotBeWithdrawn() {
        TicketNumber number = TestResident.numberIn(resident.says("2号楼1单元我妈嘴歪了 说不清话"));

        assertThat(resident.says("撤回")).contains("看急诊", "值班人员会再跟您确认").doesNotContain("没有危险");
        assertThat(resident.says("没有危险")).contains("看急诊");
        assertThat(resident.sendsPicture("photo")).startsWith("请马上打 120");

        assertStillUrgent(number);
    }

    @Test
    void theCardOutlastsAMerge() throws Exception {
        TicketNumber first = TestResident.numberIn(TestResident.of(program).says("2号楼2单元楼道里有煤气味"));
        TicketNumber second = TestResident.numberIn(resident.says("2号楼2单元有很重的煤气味"));

        sends("/inbox/tickets/" + second, "/merge", "other=" + first);

        assertThat(ticket(second).status()).isEqualTo(TicketStatus.MERGED);
        assertThat(resident.says("我回去拿个东西")).startsWith("别点火").doesNotContain("好的");
    }

    @Test
    void anEditedCardIsSpokenAndPrinted() throws Exception {
        edit("emergency-cards.yaml", "外面的人也别撬门", "维保电话 5550100");
        try {
            Document page = page("/inbox/dialogs/emergency-cards");

            assertThat(page.select(".paper-block")).hasSize(Hazard.values().length);
            assertThat(page.text()).contains("维保电话 5550100", "12356", "接着打").doesNotContain("{phone}", "??");
            assertThat(resident.says("2号楼3单元电梯困人了")).contains("维保电话 5550100");
        } finally {
            edit("emergency-cards.yaml", "维保电话 5550100", "外面的人也别撬门");
        }
    }

    private static void edit(String file, String words, String replacement) {
        program.bean(DialogPublisher.class)
                .publish(file, text -> text.replace(words, replacement), wangFang.id(), "")
                .block();
    }

    private Document page(TicketNumber number) throws Exception {
        return page("/inbox/tickets/" + number);
    }

    private static void assertStillUrgent(TicketNumber number) {
        assertThat(ticket(number).urgent()).isTrue();
        assertThat(ticket(number).status().isOpen()).isTrue();
    }
}
