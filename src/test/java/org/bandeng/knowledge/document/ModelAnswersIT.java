package org.bandeng.knowledge.document;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import java.util.List;
import java.util.Map;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.Plan;
import org.bandeng.dialog.Input;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.ConfidentialScript;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Topic;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Dimension;

/** A language model answers residents from the documents, and writes drafts and summaries for staff. */
@Isolated("The model has five seconds to answer")
@Tag(Tags.SLOW)
class ModelAnswersIT {

    private static final WireMockServer MODEL =
            new WireMockServer(wireMockConfig().dynamicPort().bindAddress("127.0.0.1"));
    private static final String PATH = "/v1/chat/completions";
    private static final String QUESTION = "请问通马桶怎么收费";

    private static final Command ASK = new GeneralCommand.Ask(Input.Words.of(QUESTION));

    /** Words that only the instructions of one kind of call have. */
    private static final String ANSWER = "值班员，根据社区的资料";

    private static final String DRAFT = "起草一条";
    private static final String SUMMARY = "概括一段";

    private static TestProgram program;
    private static ConfidentialScript noise;

    private final TestResident auntLi = TestResident.of(program);
    private final Clerk clerk = new Clerk(program);

    @BeforeAll
    static void start() {
        MODEL.start();
        program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments(
                        "--bandeng.llm.url=http://127.0.0.1:%d/v1".formatted(MODEL.port()),
                        "--bandeng.wechat.compatible=true",
                        "--bandeng.llm.model=qwen-small",
                        "--bandeng.llm.timeout=5s",
                        "--bandeng.llm.rest=0s"));
        noise = new ConfidentialScript(program);
        FixedPlans.save(program, "居住证办理指南", "办居住证请到服务站3号窗口。");
        FixedPlans.save(program, "户内维修收费表", "项目：更换水龙头；人工费：20元\n项目：疏通马桶；人工费：50元");
        FixedPlans.save(program, "助餐通知", "老年食堂的送餐电话是13912345678。");
    }

    @AfterAll
    static void stop() {
        noise.close();
        program.close();
        MODEL.stop();
    }

    @BeforeEach
    void thePlatformWorks() throws Exception {
        TestEnvironment.weChat().works();
        MODEL.resetAll();
        clerk.logIn("admin", Staff.PASSWORD);
    }

    @Test
    void answersInItsOwnWordsAndNamesTheSource() {
        stub(ANSWER, says("{\"answer\": \"通马桶的人工费是五十元。\", \"sources\": [1]}"));

        assertThat(auntLi.says(QUESTION)).startsWith("通马桶的人工费是五十元。\n（依据：户内维修收费表，由 AI 整理）");
    }

    @Test
    void getsAPriceWithItsChangeAndNoDisputedOne() {
        DocumentService documents = program.bean(DocumentService.class);
        long id = FixedPlans.save(program, "租金表", "储藏室每月200元。\n自7月1日起调整为每月260元。");
        stub(ANSWER, says("{\"answer\": \"每月260元。\", \"sources\": [1]}"));
        String amended = auntLi.says("请问储藏室怎么收费");
        long rival = FixedPlans.save(program, "新租金表", "储藏室每月300元。");
        String disputed = TestResident.of(program).says("请问储藏室怎么收费");
        documents.delete(id).then(documents.delete(rival)).block();

        assertThat(amended).startsWith("每月260元。");
        assertThat(disputed).doesNotContain("元");
        assertThat(sent(ANSWER)).hasSize(1);
    }

    @Test
    void getsTheTicketsFactsButNoPersonalData() {
        auntLi.reports("3号楼2单元501我家厨房水龙头漏水，我叫李桂芳13800138000");
        stub(ANSWER, says("{\"answer\": \"换水龙头人工费20元。\", \"sources\": [1]}"));

        assertThat(auntLi.says("来人要钱不")).startsWith("换水龙头人工费20元。");
        assertThat(sent(ANSWER))
                .singleElement()
                .asString()
                .contains("来人要钱不", "水龙头漏水", "office")
                .doesNotContain("李桂芳", "13800138000", "3号楼", "501");
    }

    @Test
    void aTelephoneInADocumentIsMaskedAndPutBack() {
        stub(ANSWER, says("{\"answer\": \"送餐请打<phone1>。\", \"sources\": [1]}"));

        assertThat(auntLi.says("请问老年食堂送餐电话是多少")).startsWith("送餐请打13912345678。");
        assertThat(sent(ANSWER)).singleElement().asString().doesNotContain("13912345678");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"answer\": \"通马桶要八十元。\", \"sources\": [1]}",
                "{\"answer\": \"通马桶50元，请打12345678。\", \"sources\": [1]}",
                "{\"answer\": \"通马桶50元，请打<phone7>。\", \"sources\": [1]}",
                "{\"answer\": \"<a href='x'>通马桶</a>50元。\", \"sources\": [1]}",
                "{\"answer\": \"通马桶50元。\", \"sources\": [99, \"x\", {}]}",
                "{\"answer\": \"\", \"sources\": []}"
            })
    void anUnfoundedAnswerGoesToStaff(String answer) {
        stub(ANSWER, says(answer));

        assertThat(auntLi.says(QUESTION)).contains("核实后答复").doesNotContain("元");
    }

    @Test
    void aRejectedAnswerIsNotReplacedByThePackagedOne() {
        stub(ANSWER, says("{\"answer\": \"办居住证要交80元。\", \"sources\": [1]}"));
        assertThat(auntLi.says("居住证怎么办")).contains("核实后答复").doesNotContain("暂行条例");

        stub(ANSWER, says("{\"answer\": \"\", \"sources\": []}"));
        assertThat(TestResident.of(program).says("居住证怎么办")).contains("暂行条例");
    }

    @Test
    void aQuestionInAConfidentialDialogIsNotSent() {
        auntLi.says("噪音");

        assertThat(lookUp(QUESTION, ASK).answers().get(QUESTION).getFirst().text())
                .contains("人工费50元");
        assertThat(sent(ANSWER)).isEmpty();
    }

    @Test
    void aQuestionBesideASignOfDangerIsNotSent() {
        auntLi.says("你好");

        lookUp("昨天楼里着火了，" + QUESTION, ASK);

        assertThat(sent(ANSWER)).isEmpty();
    }

    @Test
    void aQuestionBehindAFeatureIsOnlyQuoted() {
        auntLi.says("你好");
        Command feature = new GeneralCommand.Feature("activities", GeneralCommand.Feature.Trigger.EXACT, 0, "", "", "");

        assertThat(lookUp(QUESTION, feature, ASK)
                        .answers()
                        .get(QUESTION)
                        .getFirst()
                        .text())
                .contains("人工费50元");
        assertThat(sent(ANSWER)).isEmpty();

        lookUp(QUESTION, ASK);
        assertThat(sent(ANSWER)).hasSize(1);
    }

    @Test
    void theNameOnTheContactCardIsMaskedInEveryCall() throws Exception {
        auntLi.says("你好");
        program.bean(PhoneContacts.class)
                .update(new ResidentId((long) residentId()), "小满", "")
                .block();

        auntLi.says("请问小满家通马桶怎么收费");
        auntLi.says("整不利索小满这嘴");
        suggestion("draft");

        assertThat(List.of(sent(ANSWER), sent(DRAFT), sent("allowed"))).noneMatch(List::isEmpty);
        assertThat(sent("messages")).noneMatch(request -> request.contains("小满"));
    }

    @Test
    void anUnfinishedConfidentialDialogIsNotSummedUp() throws Exception {
        auntLi.says("噪音");

        assertThat(suggestion("summary").text()).contains("不交给大模型");
        assertThat(sent(SUMMARY)).isEmpty();
    }

    @Test
    void aFormerPartyOfAMediationIsNotSummedUp() throws Exception {
        Topic topic = program.bean(NegotiationService.class)
                .open(
                        new Topic.Draft("调解", true, null, "漏水赔偿", ""),
                        Staff.wangFang(program).id(),
                        List.of("楼上", "楼下"),
                        "")
                .block();
        auntLi.says("你好");
        auntLi.says("我的码是" + program.value("select min(code) from topic_participant where topic_id = " + topic.id()));
        program.rows("update topic set status = 'done' where id = %d returning id".formatted(topic.id()));
        program.rows(
                "update message set question_until = null where resident_id = %s returning id".formatted(residentId()));

        assertThat(suggestion("summary").text()).contains("不交给大模型");
        assertThat(sent(SUMMARY)).isEmpty();
    }

    @Test
    void aPriceThatTheResidentDictatesIsNoSource() {
        stub(ANSWER, says("{\"answer\": \"对，通马桶只要5元。\", \"sources\": [1]}"));

        assertThat(auntLi.says("请问通马桶的收费标准是不是5元")).doesNotContain("只要5元");
        assertThat(sent(ANSWER)).hasSize(1);
    }

    @Test
    void thePassageIsQuotedIfTheModelFails() {
        for (ResponseDefinitionBuilder failure : List.of(
                says(""),
                says("{\"answer\": \"通马桶"),
                says("{\"answer\": \"您好。是50元。谢谢。\", \"sources\": [1]}"),
                aResponse().withStatus(429),
                aResponse().withFixedDelay(20_000))) {
            stub(ANSWER, failure);

            assertThat(TestResident.of(program).says(QUESTION)).startsWith("疏通马桶人工费50元。\n（依据：户内维修收费表）");
        }
    }

    @Test
    void nothingOfAConfidentialSenderIsSent() throws Exception {
        StaffId steward = program.bean(StaffRepository.class)
                .add("visitor", "郑红", StaffMember.Role.STEWARD, "{noop}never-used")
                .block()
                .id();
        auntLi.says("绑定 " + program.bean(LinkCodes.class).issue(steward).block());

        assertThat(auntLi.says(QUESTION)).contains("人工费50元");
        assertThat(suggestion("summary").text()).contains("不交给大模型");
        MODEL.verify(0, postRequestedFor(urlEqualTo(PATH)));
    }

    @Test
    void aDraftIsCheckedAndNotSent() throws Exception {
        TicketNumber number = auntLi.reports("3号楼2单元501我家马桶堵了，我叫李桂芳13800138000");
        Staff.wangFang(program).writes(number, "我去问问。");
        stub(DRAFT, says("{\"reply\": \"编号<t1>：通马桶50元，师傅3点到。\"}"));

        Document draft = suggestion("draft");

        assertThat(draft.select("#suggestion-text").text()).isEqualTo("编号" + number + "：通马桶50元，师傅3点到。");
        assertThat(draft.select("#unsupported").text()).contains("：3点", "师傅3点到");
        assertThat(sent(DRAFT))
                .singleElement()
                .asString()
                .contains("我去问问", "人工费50元")
                .doesNotContain("李桂芳", "13800138000", "3号楼", "王芳");
        assertThat(program.rows("select 1 from message where content like '%师傅3点到%'"))
                .isEmpty();
    }

    @Test
    void traditionalCharactersAreMaskedForStaffsRequests() throws Exception {
        auntLi.reports("九號樓一單元５０１我家馬桶堵了，我叫張國華");

        suggestion("draft");
        suggestion("summary");

        assertThat(List.of(sent(DRAFT).toString(), sent(SUMMARY).toString()))
                .allSatisfy(request -> assertThat(request).contains("馬桶").doesNotContain("九號樓", "５０１", "張國華"));
    }

    @Test
    void aSummaryHasATitleOrSaysThatItFailed() throws Exception {
        auntLi.reports("3号楼2单元501我家马桶堵了");
        assertThat(suggestion("summary").text()).contains("没有给出结果");

        stub(SUMMARY, says("{\"title\": \"马桶堵了\", \"summary\": \"居民家马桶堵了，还没有人接单。\"}"));

        assertThat(suggestion("summary")
                        .select("#suggestion-title, #suggestion-text")
                        .eachText())
                .containsExactly("马桶堵了", "居民家马桶堵了，还没有人接单。");
    }

    @Test
    @Tag(Tags.BROWSER)
    void aClerkPutsADraftIntoHerReplyOnBothScreens() {
        TicketNumber number = auntLi.reports("3号楼2单元501我家马桶堵了");
        Staff.wangFang(program).writes(number, "我去问问，师傅电话13900001111。");
        stub(DRAFT, says("{\"reply\": \"您好，通马桶的人工费是50元，师傅3点到。\"}"));
        for (Dimension size : List.of(Browser.DESKTOP, Browser.PHONE)) {
            try (Browser browser = Browser.open(size)) {
                browser.go(program.address() + "/login").logIn("admin");
                browser.go(program.address() + "/inbox/residents/" + residentId());
                browser.fill("#reply", "收到。");
                browser.click("#assistant-draft");
                browser.awaitWords("#suggestion-text", "50元");
                browser.photograph("assistant-" + size.width);
                browser.click("[data-use-suggestion]");
                assertThat(browser.script("return document.getElementById('reply').value"))
                        .isEqualTo("收到。\n您好，通马桶的人工费是50元，师傅3点到。");

                browser.click("#thread form[action$='/faq'] button");
                browser.awaitWords("main .alert", "个人信息");
                browser.photograph("faq-entry-" + size.width);
                browser.go(program.address() + "/inbox/documents?question=" + QUESTION)
                        .click("#upload summary");
                browser.photograph("documents-" + size.width);
                browser.click("#upload summary");
                browser.click("#documents a");
                browser.awaitWords("#passages", "送餐");
                browser.photograph("document-" + size.width);
                assertThat(browser.accessibility()).isEmpty();
                assertThat(browser.complaints()).isEmpty();
            }
        }
    }

    private Plan lookUp(String text, Command... decisions) {
        MODEL.resetRequests();
        return FixedPlans.lookUp(program, auntLi, text, decisions);
    }

    private Object residentId() {
        return program.value("select max(id) from resident");
    }

    private Document suggestion(String what) throws Exception {
        String path = "/inbox/residents/" + residentId();
        String token = Jsoup.parse(clerk.get(path).body())
                .selectFirst("#assistant [name=_csrf]")
                .val();
        return Jsoup.parse(
                clerk.post(path + "/assistant/" + what, Map.of("_csrf", token)).body());
    }

    private static void stub(String kind, ResponseDefinitionBuilder response) {
        MODEL.stubFor(post(urlEqualTo(PATH)).withRequestBody(containing(kind)).willReturn(response));
    }

    private static List<String> sent(String kind) {
        return MODEL.findAll(postRequestedFor(urlEqualTo(PATH)).withRequestBody(containing(kind))).stream()
                .map(LoggedRequest::getBodyAsString)
                .toList();
    }

    private static ResponseDefinitionBuilder says(String content) {
        return jsonResponse(
                Map.of(
                        "choices",
                        List.of(Map.of(
                                "finish_reason", "stop", "message", Map.of("role", "assistant", "content", content)))),
                200);
    }
}
