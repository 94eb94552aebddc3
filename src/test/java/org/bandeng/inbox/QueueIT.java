package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.bandeng.TownStories;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The content and order of the queue, and its search. */
@Tag(Tags.SLOW)
class QueueIT extends TownStories {

    private static String path(TicketNumber number) {
        return "/inbox/tickets/" + number;
    }

    private List<String> finds(String text) throws Exception {
        return page("/inbox?text=" + URLEncoder.encode(text, StandardCharsets.UTF_8))
                .select(".entry-title")
                .eachAttr("href");
    }

    @Test
    void eachQueueItemHasOneRowAndTheMostUrgentComesFirst() throws Exception {
        TestResident.of(program).reports("1号楼1单元楼道灯坏了");
        clock.becomes(today() + "T11:24");
        TestResident.of(program).says("车位被人占了");
        TestResident.of(program).reports("2号楼1单元下水道堵了");
        TestResident waiting = TestResident.of(program);
        waiting.says("人工");
        waiting.says("想问一下补贴的事");
        waiting.says("在吗");
        TestResident trapped = TestResident.of(program);
        trapped.says("6号楼1单元电梯困人了");
        trapped.says("人工");

        assertThat(page("/inbox").select(".entry-title").eachText())
                .map(title -> title.replace("有没看过的", ""))
                .containsExactly("紧急 等待人工 电梯困人了", "当天办 下水道堵了", "等待人工 想问一下补贴的事", "楼道灯坏了", "没说完 车位被人占了");
    }

    @Test
    void anUnansweredQuestionAboutDangerStandsOut() throws Exception {
        TestResident resident = TestResident.of(program);

        assertThat(resident.says("西门烧烤摊天天冒烟没人管")).contains("有没有人有危险");
        assertThat(page("/inbox").select("[data-reason=DANGER]").text()).contains("可能有危险", "烧烤摊");
        resident.says("不是");
        assertThat(page("/inbox").select("[data-reason=DANGER]")).isEmpty();
    }

    @Test
    void aTicketIsStillShownAsOverdueAfterEscalation() throws Exception {
        TicketNumber number = TestResident.of(program).reports("1号楼2单元楼道灯坏了");
        clock.becomes(today() + "T11:24");
        await("a new deadline").until(() -> !ticket(number).isOverdue(clock.instant()));

        assertThat(page("/inbox?view=overdue")
                        .select("[data-ticket=" + number + "] .is-overdue")
                        .text())
                .matches("晚了 2\\d 分钟");
        assertThat(page(path(number)).select(".panel-late").text()).contains("原定最晚 11:0");
        assertThat(page("/inbox/figures")
                        .select(".tiles > div:contains(按时率) dd")
                        .first()
                        .text())
                .startsWith("0");
        sends(path(number), "/resolve", "note=换了灯泡");
        assertThat(clerk.get("/inbox/tickets.csv?text=" + number).body())
                .contains("紧急,报事人,办结时间,超时起")
                .containsPattern("居民 \\d+,%1$s 11:24,%1$s 11:0".formatted(today()));
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void oneSearchFindsEverything() throws Exception {
        TestResident li = TestResident.of(program);
        TicketNumber number = li.reports("4号楼1单元楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, number, "");
        wangFang.writes(number, "怎么联系您？");
        li.says("我叫李秀兰，电话13812340987，车是湘A·7K321");
        String conversation = "/inbox/residents/" + idOf(li);
        clerk.submit(page(conversation), conversation + "/contact", Map.of());

        assertThat(page(conversation).text()).contains("上一条是王芳答复的");
        assertThat(page(conversation).select("#contact a[href=tel:13812340987]"))
                .hasSize(1);
        assertThat(program.rows("select 1 from resident r where r::text like '%13812340987%'"))
                .isEmpty();
        for (String text : List.of(
                "#" + number,
                "编号 " + number,
                number + "号",
                "１３８－１２３４－０９８７",
                "李秀兰",
                "+86 138 1234 0987",
                "王芳",
                "四栋一单元")) {
            assertThat(finds(text)).as(text).contains(path(number));
        }
        assertThat(finds("湘a7k321")).contains(path(number));
        assertThat(page("/inbox/residents?text=13812340987").select(".items a").eachText())
                .containsExactly("李秀兰");
    }

    @Test
    void aRowShowsTheLatestMessageAboutItsTicket() throws Exception {
        TestResident li = TestResident.of(program);
        TicketNumber number = li.reports("4号楼2单元楼道灯坏了");
        String latest = "[data-ticket=" + number + "] .entry-latest";
        assertThat(page("/inbox").select(latest)).as("the title is the report").isEmpty();

        li.sendsPicture("the-lamp");
        assertThat(page("/inbox").select(latest).text()).isEqualTo("居民：[照片]");
        li.reports("2号楼2单元下水道堵了");
        assertThat(page("/inbox?view=all").select(latest).text()).isEqualTo("居民：[照片]");
        wangFang.writes(number, "几点在家？");
        assertThat(page("/inbox").select(latest).text()).isEqualTo("已回：几点在家？");
        li.says("<b>三点</b>以后都在");
        assertThat(page("/inbox").select(latest).text()).startsWith("居民：").endsWith("以后都在");
    }

    @Test
    void broadcastsAreFoldedInAConversation() throws Exception {
        TestResident li = livingAt("8号楼2单元101");
        for (String title : List.of("车棚怎么改", "花坛种什么")) {
            sends("/inbox/topics", "", "title=" + title, "place=幸福里8号楼", "meetingAt=" + today() + "T15:00", "venue=东门");
            hears(li, title);
        }

        Document conversation = page("/inbox/residents/" + idOf(li));
        assertThat(conversation
                        .select("#thread details.broadcasts:not([open]) > summary")
                        .eachText())
                .singleElement()
                .asString()
                .startsWith("2 条通知");
        assertThat(conversation.select(".broadcasts .said").text()).contains("车棚怎么改", "花坛种什么");
        assertThat(conversation.select("#thread > .said").text())
                .contains("8号楼2单元101")
                .doesNotContain("车棚");
    }

    @Test
    void aDraftThatArrivesAfterItsReplyIsDropped() throws Exception {
        String conversation = "/inbox/residents/" + idOf(livingAt("8号楼2单元102"));
        String token = page(conversation).selectFirst("[name=_csrf]").val();
        sends(conversation, "/messages", "text=师傅明天上午来");

        for (String late : List.of("师傅明天", "师傅明天上午来")) {
            clerk.post(conversation + "/draft", Map.of("_csrf", token, "text", late));
            assertThat(page(conversation).select("#reply").text()).isEmpty();
        }
        clerk.post(conversation + "/draft", Map.of("_csrf", token, "text", "改到下午"));
        assertThat(page(conversation).select("#reply").text()).isEqualTo("改到下午");
    }

    @Test
    void numbersMayBeTypedInFullWidth() throws Exception {
        TicketNumber other = TestResident.of(program).reports("9号楼1单元楼道灯坏了");
        String registered =
                sends("/inbox/report", "", "words=灯不亮", "category=lighting", "place=幸福里东门", "phone=１３８－００１３－８００１");
        assertThat(page(registered).select("#facts").text()).contains("13800138001");

        sends(registered, "/link", "other=＃" + other + "号");
        assertThat(page(registered).select(".panel-same a").eachText()).contains(other.toString());
    }

    @Test
    void aPhotoJustBeforeASecondReportMovesToIt() {
        TestResident li = TestResident.of(program);
        TicketNumber lamp = li.reports("7号楼2单元楼道灯坏了");
        li.sendsPicture("the-lamp");
        clock.goOn(Duration.ofMinutes(20));
        assertThat(li.sendsPicture("the-drain")).contains("编号 " + lamp);
        clock.goOn(Duration.ofSeconds(30));

        String answer = li.says("7号楼2单元下水道堵了");

        assertThat(answer).startsWith("刚才发的照片，我改放到这件事里了");
        assertThat(program.rows(
                        "select number from message m join ticket t on t.id = ticket_id where kind = 'image' and m.resident_id = "
                                + idOf(li) + " order by m.id"))
                .map(row -> row.get("number"))
                .containsExactly(lamp.value(), TestResident.numberIn(answer).value());
    }

    @Test
    void aPhotoThatStaffAskedForStays() {
        TestResident li = TestResident.of(program);
        wangFang.writes(li.reports("6号楼3单元楼道灯坏了"), "请拍张照片");
        program.rows("update resident set with_staff_since = null");
        clock.goOn(Duration.ofMinutes(20));
        li.sendsPicture("the-lamp");

        assertThat(li.says("6号楼3单元下水道堵了")).contains("登记好了").doesNotContain("改放");
    }

    @Test
    void aVideoAndAMiniProgramAreNamed() throws Exception {
        TestResident li = TestResident.of(program);
        String video = li.message("video", "<MediaId>v1</MediaId><MsgId>" + TestResident.nextMsgId() + "</MsgId>");
        assertThat(TestResident.textOf(li.posts(video).body())).startsWith("视频收到了");
        assertThat(li.sendsPicture("the-lamp")).startsWith("照片收到了");

        li.posts(li.message(
                "miniprogrampage",
                "<Title>物业费账单</Title><PagePath>pages/bill</PagePath><MsgId>" + TestResident.nextMsgId() + "</MsgId>"));
        assertThat(page("/inbox/residents/" + idOf(li)).select(".said-resident").text())
                .contains("物业费账单");
    }

    @Test
    void searchFindsBothKindsOfCharacters() throws Exception {
        TestResident chen = TestResident.of(program);
        TicketNumber traditional = chen.reports("4号楼1单元楼道灯坏了");
        TicketNumber simplified = TestResident.of(program).reports("5号楼1单元楼道灯坏了");
        sends(path(traditional), "/summary", "words=聲控開關壞了");
        sends(path(simplified), "/summary", "words=声控开关坏了");
        wangFang.does(TicketAction.ACCEPT, traditional, "");
        wangFang.writes(traditional, "怎么联系您？");
        chen.says("請聯繫我兒子");

        for (String text : List.of("声控开关", "聲控開關", "聲控开关", "開")) {
            assertThat(finds(text)).as(text).contains(path(traditional), path(simplified));
        }
        assertThat(finds("联系我儿子")).contains("/inbox/residents/" + idOf(chen));
        assertThat(finds("怎麼聯繫")).contains("/inbox/residents/" + idOf(chen));
    }

    @Test
    void aCorrectionIsPreviewedAndThenApplied() throws Exception {
        TicketNumber number = TestResident.of(program).reports("7号楼1单元楼道灯坏了");
        sends(path(number), "/place", "place=河边菜市场 28.2,113.01");
        sends(path(number), "/summary", "words=棚子挡住了灯");
        assertThat(page(path(number)).select("#facts").html()).contains("河边菜市场", "coord:28.2,113.01", "棚子挡住了灯");
        wangFang.does(TicketAction.ACCEPT, number, "");

        assertThat(page(path(number) + "/preview?category=elevator").text()).contains("不变");
        assertThat(page(path(number) + "/preview?category=illegal-building").text())
                .contains("社区服务中心");
        sends(path(number), "/category", "category=illegal-building");
        assertThat(ticket(number).office()).isEqualTo("社区服务中心");
        clerk.withdrawsCorrections();
    }

    @Test
    void aRefusedResolutionLeavesTheTicketUnaccepted() throws Exception {
        TicketNumber number = TestResident.of(program).reports("8号楼1单元门口垃圾没人清");
        assertThat(tries(path(number), "/resolve", "note=清好了")).endsWith("problem=photo");
        assertThat(ticket(number).status()).isEqualTo(TicketStatus.DISPATCHED);
    }

    @Test
    void aNoteAboutAResidentAlertsAColleagueAndIsErasedWithTheResident() throws Exception {
        TestResident resident = livingAt("9号楼2单元101");
        String conversation = "/inbox/residents/" + idOf(resident);
        Clerk wang = new Clerk(program);
        wang.logIn("wangfang", "never-used");
        sends(conversation, "/notes", "note=＠王芳 老人耳背");

        assertThat(shown(wang, "/inbox?view=mine")
                        .select("[data-reason=MENTIONED] a")
                        .eachAttr("href"))
                .containsExactly(conversation);
        assertThat(shown(wang, conversation).select(".said-note").text()).contains("老人耳背");
        assertThat(shown(wang, "/inbox").select("[data-reason=MENTIONED] a").eachAttr("href"))
                .doesNotContain(conversation);
        program.rows("update resident set erase_at = '2000-01-01' where id = " + idOf(resident));
        await().until(() -> program.rows("select 1 from resident_note").isEmpty());
    }

    @Test
    void theGroupRobotRepeatsAnEmergencyUntilItIsAccepted() {
        weChat.answers("/robot/send", 45009, "api freq out of limit");
        TicketNumber number = TestResident.numberIn(TestResident.of(program).says("10号楼1单元电梯困人了，电话13900002222"));
        Callable<Long> announced = () -> weChat.postsTo("/robot/send").stream()
                .filter(post -> post.getBodyAsString().contains(path(number)))
                .count();
        await("the first try").until(announced, count -> count == 1);
        weChat.answers("/robot/send", 0, "ok");
        clock.goOn(Duration.ofSeconds(16));
        await("the second try")
                .until(() -> program.rows("select 1 from robot_alert where next_at > '"
                                        + clock.instant().plusSeconds(120) + "'")
                                .size()
                        == 1);
        clock.becomes(today() + "T09:08");
        await("the repetition").until(announced, count -> count == 3);

        wangFang.does(TicketAction.ACCEPT, number, "");
        await("the end").until(() -> program.rows("select 1 from robot_alert").isEmpty());
        assertThat(weChat.postsTo("/robot/send")).allSatisfy(post -> {
            assertThat(post.getUrl()).contains("&timestamp=", "&sign=");
            assertThat(post.getBodyAsString()).doesNotContain("13900002222", "10号楼");
        });
    }
}
