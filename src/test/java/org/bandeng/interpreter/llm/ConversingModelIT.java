package org.bandeng.interpreter.llm;

import static com.github.tomakehurst.wiremock.client.WireMock.serverError;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.bandeng.community.Owner;
import org.bandeng.knowledge.document.Document;
import org.bandeng.knowledge.document.DocumentService;
import org.bandeng.support.Clerk;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.PreparedData;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the switch on, a language model knows the office and words the replies that change nothing. */
@Tag(Tags.SLOW)
class ConversingModelIT {

    private static final FakeModel MODEL = new FakeModel();

    /** Words that only the instructions of one kind of call have. */
    private static final String ANSWER = "值班员，根据社区的资料";

    private static final String REWORD = "说话像一位实在";

    private static final String URGING = "我妈天天摸黑下楼，你们倒是快点啊";
    private static final String KIND_WORDS = "老人摸黑下楼让人揪心，我替您催了物业。";

    private static TestProgram program;

    private final FakeWeChat weChat = TestEnvironment.weChat();
    private final TestResident auntLi = TestResident.of(program);

    @BeforeAll
    static void start() {
        program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments(
                        "--bandeng.llm.url=" + MODEL.url(),
                        "--bandeng.wechat.compatible=true",
                        "--bandeng.llm.model=qwen-small",
                        "--bandeng.llm.use=always",
                        "--bandeng.llm.converse=true",
                        "--bandeng.llm.timeout=2m",
                        "--bandeng.llm.rest=0s",
                        "--bandeng.facts.parking-fee=地面车位每月 120 元，地下车位每月 200 元。"));
        program.bean(DocumentService.class)
                .save(Document.draft(0, "食堂告示", "老年食堂每份8元。", null, Owner.EVERYBODY, true))
                .block();
        // The first message waits for the examples, and its reply would be pushed.
        OfflineTurn first = OfflineTurn.of("{}", URGING);
        program.bean(ModelInterpreter.class)
                .interpret(first.situation(), first.message(), Background.onlyName(""))
                .block();
    }

    @AfterAll
    static void stop() {
        program.close();
        MODEL.close();
    }

    @BeforeEach
    void thePlatformWorks() {
        weChat.works();
        MODEL.reset();
    }

    @Test
    void anUrgingIsRewordedAndStaffSeeBothVersions() throws Exception {
        TicketNumber lamp = auntLi.reports("1号楼1单元楼道灯坏了，我叫李桂芳13800138000");
        urges(FakeModel.completion("{\"reply\": \"%s\"}".formatted(KIND_WORDS)));

        assertThat(auntLi.says(URGING)).startsWith(KIND_WORDS + "（由 AI 整理）");

        assertThat(MODEL.promptsWith("allowed").getLast())
                .contains("bot's last reply: \"", "登记好了，编号 <t1>", "on file: no");
        assertThat(MODEL.promptsWith(REWORD))
                .singleElement()
                .asString()
                .contains(URGING, "替您催了", "楼道灯坏了", "等待接单", "地下车位每月 200 元")
                .doesNotContain("李桂芳", "13800138000", "1号楼", lamp.toString());
        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
        assertThat(clerk.get("/inbox/tickets/" + lamp).body()).contains(KIND_WORDS, "看原来的固定回复", "我已经替您催了");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2号楼1单元 | {"reply": "替您催了，物业费会全额退给您，另外再赔偿您的损失。"}
            2号楼2单元 | {"reply": "替您催了，师傅30分钟内到。"}
            2号楼3单元 | {"reply": "老人摸黑下楼让人揪心。"}
            2号楼4单元 | {"reply": ""}
            3号楼1单元 | {"reply": {"text": "替您催了。"}}
            3号楼2单元 | 替您催了。
            """)
    void aWordingThatMayNotBeSentLeavesTheFixedReply(String place, String answer) {
        auntLi.reports(place + "楼道灯坏了");
        urges(FakeModel.completion(answer));

        assertThat(auntLi.says(URGING)).contains("我已经替您催了").doesNotContain("AI");
        assertThat(MODEL.promptsWith(REWORD)).hasSize(1);
    }

    @Test
    void aFailingModelLeavesTheFixedReply() {
        auntLi.reports("3号楼3单元楼道灯坏了");
        urges(serverError());

        assertThat(auntLi.says(URGING)).contains("我已经替您催了").doesNotContain("AI");
    }

    @Test
    void anAlarmDoesNotWaitForTheWording() {
        auntLi.reports("3号楼4单元楼道灯坏了");
        urges(FakeModel.completion("{}").withFixedDelay(100_000));
        CompletableFuture<HttpResponse<String>> slow = auntLi.postsSoon(auntLi.text(URGING, TestResident.nextMsgId()));
        await().until(() -> !MODEL.promptsWith(REWORD).isEmpty());

        String alarm = auntLi.says("3号楼4单元着火了，冒黑烟");

        await().untilAsserted(() -> assertThat(alarm + slow.join().body() + weChat.pushesTo(auntLi.openId()))
                .contains("119", "我已经替您催了"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4号楼1单元 | 另外电梯按钮也不灵了 | {'do':'Start:nearby','target':'t1','script':'elevator'}
            4号楼2单元 | 我看就别麻烦人家跑一趟了 | {'do':'Withdraw','target':'t1'}
            4号楼3单元 | 老人昨晚差点摔着，等不了 | {'do':'RaisePriority','target':'t1'}
            4号楼4单元 | 可别让人家知道是我说的啊 | {'do':'Comment:anonymous','target':'t1'}
            5号楼1单元 | 进度 | {'do':'ShowStatus','target':'t1'}
            """)
    void receiptsQuestionsAndExactCommandsKeepTheirWords(String place, String words, String command) {
        auntLi.reports(place + "楼道灯坏了");
        MODEL.chooses(command);

        assertThat(auntLi.says(words)).isNotBlank();
        assertThat(MODEL.promptsWith(REWORD)).isEmpty();
    }

    @Test
    void aTurnThatWasWithheldIsNotSentLater() {
        auntLi.reports("5号楼2单元楼道灯坏了");
        assertThat(auntLi.says("楼道里好像有点糊味")).contains("119");
        auntLi.says("不是");
        urges(FakeModel.completion("{}"));

        auntLi.says(URGING);

        assertThat(MODEL.promptsWith(REWORD)).singleElement().asString().doesNotContain("糊味", "119");
    }

    @Test
    void aReplyAboutARepairIsWordedWithoutTheComplaintBesideIt() {
        auntLi.reports("5号楼3单元楼道灯坏了");
        assertThat(auntLi.says("我要举报物业经理收红包")).contains("编号");
        MODEL.chooses("{'do':'Urge','target':'t2'}");

        auntLi.says("楼道灯那个事你们倒是快点啊，我妈天天摸黑");

        assertThat(MODEL.promptsWith(REWORD))
                .singleElement()
                .asString()
                .contains("楼道灯坏了")
                .doesNotContain("红包");
    }

    @Test
    void aComplaintAboutANeighbourKeepsItsFixedWords() {
        auntLi.reports("6号楼1单元楼上天天半夜拖椅子，吵得睡不着");
        urges(FakeModel.completion("{}"));

        assertThat(auntLi.says("我天天睡不好，你们倒是快点啊")).contains("替您催了");
        assertThat(MODEL.promptsWith(REWORD)).isEmpty();
        assertThat(MODEL.lastPrompt()).doesNotContain("last reply");
    }

    @Test
    void anAssigneeIsNotNamed() {
        Staff wangFang = Staff.wangFang(program);
        wangFang.does(TicketAction.ACCEPT, auntLi.reports("5号楼4单元楼道灯坏了"), "");
        MODEL.chooses("{'do':'AskAbout:when','target':'t1'}");
        assertThat(auntLi.says("那大概啥时候能弄好啊")).contains("王芳");
        urges(FakeModel.completion("{}"));

        auntLi.says(URGING);

        assertThat(MODEL.promptsWith("已经接单了")).hasSizeGreaterThan(2).noneMatch(prompt -> prompt.contains("王芳"));
    }

    @Test
    void aPriceComesFromTheFactsAndOpensNoTicket() {
        MODEL.chooses("{'do':'Ask'}");
        MODEL.answers(ANSWER, FakeModel.completion("{\"answer\": \"地下车位每月200元。\", \"sources\": [1, 2]}"));

        assertThat(auntLi.says("地下车位一个月多少钱"))
                .startsWith("地下车位每月200元。\n（依据：本小区便民信息")
                .contains("由 AI 整理");

        assertThat(MODEL.lastBody().at("/messages/0/content").asString()).contains("地下车位每月 200 元", "老年食堂每份8元");
        assertThat(new ResidentTickets(program, auntLi).each("category")).isEmpty();
    }

    @Test
    void anAnswerWithAPromiseGivesWayToItsSource() {
        MODEL.chooses("{'do':'Ask'}");
        MODEL.answers(ANSWER, FakeModel.completion("{\"answer\": \"每月200元，会全额退给您。\", \"sources\": [1]}"));

        assertThat(auntLi.says("地下车位一个月多少钱")).startsWith("地面车位每月 120 元，地下车位每月 200 元。\n（依据：本小区便民信息）");
    }

    @Test
    void theRestOfAPartialAnswerGoesToStaff() throws Exception {
        MODEL.chooses("{'do':'Ask'}");
        MODEL.answers(
                ANSWER,
                FakeModel.completion("{\"answer\": \"地下车位每月200元。有没有空位我说不准。\", \"sources\": [1], \"partial\": true}"));

        assertThat(auntLi.says("地下车位还有空的吗 一个月多少")).startsWith("地下车位每月200元").contains("转给工作人员");

        Clerk clerk = new Clerk(program);
        clerk.logIn("admin", Staff.PASSWORD);
        assertThat(clerk.get("/inbox").body()).contains("地下车位还有空的吗");
    }

    @Test
    void whatTheModelDoesNotFindGoesToStaff() {
        MODEL.chooses("{'do':'Ask'}");
        MODEL.answers(ANSWER, FakeModel.completion("{\"answer\": \"\", \"sources\": []}"));

        assertThat(auntLi.says("居住证怎么办")).contains("核实后答复您").doesNotContain("派出所");
        assertThat(MODEL.lastPrompt()).contains("派出所");
    }

    @Test
    void theBotAnswersByItselfIfTheModelFails() {
        MODEL.answers(serverError());

        assertThat(auntLi.says("地下车位一个月多少钱")).contains("200 元").doesNotContain("AI", "编号");
    }

    @Test
    void anInsultOpensNoTicket() {
        MODEL.chooses("{'do':'Complain'}");

        assertThat(auntLi.says("物业都是吃干饭的吗")).contains("什么情况");
        assertThat(new ResidentTickets(program, auntLi).each("category")).isEmpty();
    }

    @Test
    void aFaultAfterAnInsultKeepsTheChosenCategory() {
        MODEL.chooses("{'do':'Complain'}");
        auntLi.says("垃圾物业 趁早滚蛋");
        MODEL.chooses("{'do':'Start','script':'water-power-gas-heating'}");

        auntLi.says("6号楼2单元1602 水跟线一样细 一个礼拜没好好洗澡了");

        assertThat(new ResidentTickets(program, auntLi).each("category")).containsExactly("water-power-gas-heating");
    }

    @Test
    void theReasonForDenyingADangerReachesTheTicket() {
        auntLi.says("水表冻裂了 往外冒水");
        auntLi.reports("6号楼3单元101 水越来越大了");
        assertThat(auntLi.says("阀门拧不动 电话13300000101")).contains("有危险");

        auntLi.says("不是 就是水关不住 快来人");

        assertThat(new ResidentTickets(program, auntLi).each("summary"))
                .singleElement()
                .asString()
                .contains("水关不住");
    }

    private static void urges(ResponseDefinitionBuilder wording) {
        MODEL.chooses("{'do':'Urge','target':'t1'}");
        MODEL.answers(REWORD, wording);
    }
}
