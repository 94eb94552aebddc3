package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.SlaJobs;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cases of the founding documents that end in a decision. */
@Tag(Tags.SLOW)
class TopicStoriesIT extends TownStories {

    private static final String TOPICS = "/inbox/topics";

    @Test
    @Tag(Tags.MAIN_PATH)
    void theStreetGetsSixLamps() throws Exception {
        TestResident shopkeeper = TestResident.of(program);
        TicketNumber street = shopkeeper.reports("东门外面那条路晚上没有路灯，太黑了");
        TestResident auntLi = livingAt("3号楼2单元501");
        TicketNumber stairwell = auntLi.reports("3号楼2单元楼道灯坏了");

        String topic = sends(
                TOPICS,
                "",
                "title=东门外装不装六盏路灯",
                "place=幸福里",
                "forum=street-council",
                "tickets=" + street,
                "meetingAt=" + today() + "T15:00",
                "venue=东门",
                "options=同意装\n不装");
        assertThat(hears(auntLi, "街事会想听您的意见")).contains("15:00在东门开会");
        assertThat(auntLi.says("同意装，晚上走路害怕")).contains("您选的是：同意装");
        sends(topic, "/poll/count", "hands1=8", "hands2=1", "close=true");
        sends(topic, "/decision", "actionItem0=装六盏太阳能灯", "assignee0=" + staffId("赵师傅"), "due0=" + today().plusDays(20));
        TicketNumber lamps = TestResident.numberIn(hears(fitterZhao, "装六盏太阳能灯"));
        assertThat(tries(topic, "/result", "result=都亮了")).contains("action-items-open");
        fitterZhao.says("接单 " + lamps);
        fitterZhao.says("办结 " + lamps + " 六盏都装好了");
        sends(topic, "/result", "result=六盏灯今晚点亮", "solved=" + street);

        hears(shopkeeper, "有结果了。六盏灯今晚点亮");
        hears(auntLi, "有结果了");
        assertThat(
                        program.value(
                                "select resident_id from message where notice in ('topic-done', 'topic-carried-out') and content like '%六盏灯%' order by id"))
                .hasToString(idOf(shopkeeper));
        assertThat(auntLi.says("非常满意")).contains("5 分");
        assertThat(ticket(street).status()).isEqualTo(TicketStatus.RESOLVED);
        assertThat(ticket(stairwell).status().isOpen()).isTrue();
        assertThat(heard(auntLi, "^(topic|poll)")).hasSize(3);
        assertThat(publicText(topic)).contains("同意装 9 票", "晚上走路害怕", "办好了", "居民评分 5.0");
        assertThat(publicText("/r/action-items?year=" + today().getYear())).contains("装六盏太阳能灯");
        assertThat(auntLi.says("我参加过什么")).contains("反映：编号 " + stairwell, "投票：东门外", "评价：东门外");
        assertThat(shown(phoneOf(auntLi), "/r/me").text()).contains("投票：东门外").doesNotContain("发言：东门外");
        assertThat(program.rows("select 1 from home_visit_task"))
                .as("nobody must ring up the forum")
                .isEmpty();
        shopkeeper.says("非常满意");
        assertThat(page("/inbox/tickets/" + street).select(".rating").text()).contains("5 分");
        assertThat(ticket(street).status()).isEqualTo(TicketStatus.CLOSED);
        assertFewForms();
    }

    @Test
    void halfTheCourtBecomesASportsGround() throws Exception {
        TestResident coach = volunteer("6号楼1单元101", "林教练", "懂体育场地");
        TestResident auntLi = livingAt("6号楼1单元102");
        TestResident student = livingAt("7号楼1单元101");
        String topic = TOPICS + "/" + found(auntLi.says("能不能大家商量一下，篮球场分一半给老人活动"), "议题 (\\d+)");
        String page = topic.replace("/inbox", "/r");
        assertThat(phoneOf(student).get(page).statusCode())
                .as("a proposal is not public")
                .isEqualTo(404);

        sends(topic, "", "title=篮球场怎么用", "options=一半改成健身场地\n保持原样", "quorum=51", "electorate=3");
        sends(topic, "/advisers", "volunteer=" + idOf(coach));
        hears(coach, "想请您来指导");
        hears(auntLi, "篮球场怎么用");
        assertThat(auntLi.says("第一个")).contains("一半改成健身场地");
        assertThat(taps(coach, "想听您的意见", "一半改成健身场地")).contains("您选的是");
        Clerk phone = phoneOf(student);
        assertThat(phone.fillIn(shown(phone, page), page, "option=2")).endsWith("COUNTED");
        phone.fillIn(shown(phone, page), page, "stance=AGAINST", "words=半场打不了比赛，有事打13812345678");
        assertThat(publicText(topic)).contains("截止以后公布").doesNotContain("半场", "场地 2 票");

        clock.goOn(Duration.ofDays(8));
        assertThat(hears(convenor, "“篮球场怎么用”投票截止了")).contains("一半改成健身场地：2");
        assertThat(publicText(topic)).contains("反对 半场打不了比赛").doesNotContain("13812345678");
        sends(topic, "/decision", "rule=晚上九点以后不打球");
        await("the decision waits for her")
                .until(() -> !program.rows(
                                "select 1 from delivery d join message m on m.id = d.message_id where status = 'held' and content like '%议定了%' and d.resident_id = "
                                        + idOf(student))
                        .isEmpty());
        student.says("你好");
        assertThat(hears(student, "议定了")).contains("晚上九点以后不打球", "一半改成健身场地（管理员负责");
        assertThat(page("/inbox/volunteers").text()).contains("林教练", "篮球场怎么用", "请来指导");
        assertFewForms();
    }

    @Test
    void theFlowerCorridorIsDecidedInTheChat() throws Exception {
        TestResident auntLi = livingAt("5号楼1单元301");
        TestResident elsewhere = livingAt("6号楼1单元201");
        assertThat(stewardChen.says("在6号楼开板凳会，商量停车")).contains("您负责的哪栋楼");
        String id = found(stewardChen.says("我们在5号楼开个板凳会，商量空花廊怎么用"), "开会了：空花廊怎么用（议题 (\\d+)");
        assertThat(auntLi.says("我到了")).contains("到了 1 位");
        assertThat(TestResident.of(program).event("SCAN", "meeting:" + id)).contains("到了 2 位");
        assertThat(stewardChen.says("到会的有张阿姨、吴德贵")).contains("到了 4 位");
        for (String line : List.of("吴德贵说花廊空着可惜", "上个月楼道里电动车起火了", "人工", "赞成3 反对1", "张阿姨：楼道灯不亮")) {
            assertThat(stewardChen.says(line)).startsWith("记进纪要了");
        }
        assertThat(ticket(TestResident.numberIn(stewardChen.says("立单"))).category())
                .isEqualTo("lighting");
        assertThat(stewardChen.sendsPicture("the-corridor")).contains("照片存进纪要");
        stewardChen.says("决定拆掉花廊");
        stewardChen.says("删掉上一条");
        assertThat(stewardChen.says("大家决定花廊改成六个充电桩，物业负责，一周内"))
                .contains("花廊改成六个充电桩（赵师傅负责，" + ChineseDates.format(today().plusWeeks(1)));
        assertThat(stewardChen.says("散会")).contains("到会 4 位", "都派了单").doesNotContain("拆掉");

        hears(fitterZhao, "花廊改成六个充电桩");
        hears(auntLi, "议定了");
        assertThat(heard(elsewhere, "")).isEmpty();
        Document page = page(TOPICS + "/" + id);
        assertThat(page.text()).contains("吴德贵说花廊空着可惜", "赞成3 反对1");
        await("the photo")
                .until(() -> clerk.get(page.select("#meeting img").attr("src")).statusCode() == 200);
        assertThat(publicText(TOPICS + "/" + id)).contains("到会 4 位").doesNotContain("吴德贵");
        assertThat(stewardChen.says("你好")).doesNotContain("纪要");
    }

    @Test
    void fourActionItemsAreDecidedAtOnce() throws Exception {
        TestResident auntLi = livingAt("7号楼1单元101");
        TestResident zhou = livingAt("7号楼1单元102");
        TestResident sun = livingAt("7号楼1单元201");
        String topic = sends(
                TOPICS,
                "",
                "title=小广场怎么弄",
                "place=7号楼",
                "options=每月便民服务日\n拆旧椅增新椅\n补绿\n冬装回收",
                "multiple=on",
                "quorum=51",
                "electorate=4");
        Stream.of(auntLi, zhou, sun).forEach(each -> hears(each, "赞成哪几项"));
        assertThat(auntLi.says("都同意")).contains("补绿");
        assertThat(zhou.says("除了补绿都赞成")).contains("每月便民服务日、拆旧椅增新椅、冬装回收");
        assertThat(sun.says("1、2、4")).doesNotContain("补绿");
        sends(topic, "/poll/count", "close=true");
        sends(topic, "/decision");

        assertThat(hears(sun, "议定了")).contains("便民服务日", "新椅", "冬装回收").doesNotContain("补绿");
        TicketNumber chairs = TestResident.numberIn(hears(convenor, "拆旧椅增新椅。"));
        sends(topic, "/action-items/strike", "item=" + chairs, "reason=旧椅子还能修");
        assertThat(ticket(chairs).status()).isEqualTo(TicketStatus.WITHDRAWN);
        assertThat(publicText(topic)).contains("不办了", "旧椅子还能修");
        assertFewForms();
    }

    @Test
    void aSurveyIsCountedByBuilding() throws Exception {
        TestResident first = livingAt("1号楼1单元101");
        TestResident second = livingAt("2号楼1单元101");
        TestResident newcomer = TestResident.of(program);
        newcomer.says("你好");
        String topic = sends(TOPICS, "", "title=充电桩装在哪里", "options=南门\n北门车棚");
        Stream.of(first, second, newcomer).forEach(each -> hears(each, "充电桩装在哪里"));
        first.says("南门吧");
        second.says("我觉得装在车棚比较好");
        assertThat(newcomer.says("2")).contains("您住几号楼");
        assertThat(newcomer.says("2号楼1单元302")).contains("您选的是：北门车棚");
        assertThat(page(topic).text()).contains("收到 3 票");
        assertThat(program.rows("select origin from poll_ballot"))
                .extracting(ballot -> ballot.get("origin"))
                .containsExactlyInAnyOrder("幸福里1号楼", "幸福里2号楼", "幸福里2号楼");
        sends(topic, "/result", "result=多数选北门车棚");
        assertThat(page(topic).select(".by-building")).isEmpty();
        assertThat(hears(first, "多数选北门车棚")).doesNotContain("满意");
        assertFewForms();
    }

    @Test
    void samplesAskNobodyTooOften() throws Exception {
        TestResident auntLi = livingAt("8号楼1单元101");
        String[] sample = {"title=楼道干净吗", "place=8号楼", "options=干净\n不干净", "audience=SAMPLE", "electorate=5"};
        sends(TOPICS, "", sample);
        hears(auntLi, "楼道干净吗");
        assertThat(auntLi.says("不干净")).contains("您选的是：不干净");
        assertThat(livingAt("9号楼1单元101").taps(choice(auntLi, "楼道干净吗", "干净"), "干净"))
                .contains("没有算进去");
        sends(TOPICS, "", sample);
        assertThat(tries(TOPICS, "", sample)).contains("nobody-to-ask");
    }

    @Test
    void eachHomeCountsOnceAndNeverMoreThanThereAre() throws Exception {
        TestResident auntLi = livingAt("5号楼1单元301");
        TestResident impostor = livingAt("5号楼1单元301室");
        TestResident late = livingAt("5号楼1单元302");
        String topic = sends(
                TOPICS,
                "",
                "title=装不装电梯",
                "place=5号楼1单元",
                "options=同意装\n不同意",
                "quorum=67",
                "electorate=14",
                "meetingAt=" + today() + "T10:00",
                "venue=楼下");
        Stream.of(auntLi, impostor, late).forEach(each -> hears(each, "装不装电梯"));
        auntLi.says("1");
        assertThat(impostor.says("2")).contains("原来那一票不变");
        auntLi.says("换地址");
        auntLi.says("5号楼1单元601");
        taps(auntLi, "装不装电梯", "同意装");
        assertThat(tries(topic, "/poll/paper", "place=5号楼1单元", "room=301", "option=2"))
                .contains("home-has-voted");
        sends(topic, "/poll/paper", "place=5号楼1单元", "room=101", "option=2");
        assertThat(tries(topic, "/poll/count", "hands1=10", "hands2=3")).contains("too-many-votes");
        stewardChen.says("开会");
        assertThat(stewardChen.says("赞成10 反对3")).contains("比总户数还多");
        assertThat(stewardChen.says("9户同意，2户反对，1户弃权")).contains("同意装：9");
        assertThat(late.says("同意")).contains("还没有算进去");
        stewardChen.says("决定请人来勘测");
        assertThat(stewardChen.says("散会")).contains("表决还没有截止");
        sends(topic, "/poll/count", "close=true");
        assertThat(publicText(topic)).contains("收到 14 票", "同意装 10 票 ✓ 通过", "不同意 3 票");
        assertThat(taps(auntLi, "装不装电梯", "不同意")).contains("已经截止");
        assertThat(page("/inbox/residents/" + idOf(auntLi)).text()).doesNotContain("您选的是");
        assertThat(page(topic).select("[name=actionItem0]").val()).isEqualTo("请人来勘测");
    }

    @Test
    void theLastQuestionGetsTheAnswer() throws Exception {
        TestResident auntLi = livingAt("9号楼1单元101");
        String old = sends(TOPICS, "", "title=楼道粉刷", "place=9号楼");
        sends(old, "/decision", "rule=刷成白色");
        sends(old, "/result", "result=刷好了");
        hears(auntLi, "刷好了");
        assertThat(auntLi.says("今天真冷")).doesNotContain("粉刷");
        assertThat(auntLi.says("停车")).contains("？");
        sends(TOPICS, "", "title=装不装门禁", "place=9号楼", "options=同意装\n不装");
        hears(auntLi, "装不装门禁");

        assertThat(auntLi.says("1")).contains("您选的是：同意装", "？");
        assertThat(auntLi.says("东门有辆车堵着出不去")).contains("编号");
        assertThat(page(old).text()).doesNotContain("居民评分", "真冷");
    }

    @Test
    void aReportSentDuringAPollOpensATicket() throws Exception {
        TestResident auntLi = livingAt("10号楼1单元101");
        TestResident zhou = livingAt("10号楼2单元102");
        sends(TOPICS, "", "title=门禁换不换", "place=10号楼", "options=换门禁\n不换");
        hears(auntLi, "门禁换不换");
        hears(zhou, "门禁换不换");
        assertThat(auntLi.says("同意，另外10号楼1单元楼道灯坏了")).contains("您选的是：换门禁", "编号");
        assertThat(zhou.says("10号楼2单元门禁坏了")).contains("编号").doesNotContain("您选的是");
        assertThat(zhou.says("同意换")).contains("您选的是：换门禁");
    }

    @Test
    void aVotersReasonIsPublishedUnlessItIdentifiesThem() throws Exception {
        TestResident auntLi = livingAt("12号楼1单元101");
        TestResident zhou = livingAt("12号楼1单元102");
        TestResident wu = livingAt("12号楼2单元101");
        TestResident zheng = livingAt("12号楼2单元102");
        String topic = sends(TOPICS, "", "title=楼前装不装路灯", "place=12号楼", "options=同意装\n不同意装");
        List.of(auntLi, zhou, wu, zheng).forEach(voter -> hears(voter, "楼前装不装路灯"));

        assertThat(auntLi.says("我不同意，离我家窗户太近了")).contains("您选的是：不同意装", "放进讨论里了");
        assertThat(zhou.says("同意但是每户别超过300块")).contains("您选的是：同意装", "放进讨论里了");
        assertThat(wu.says("不同意，正对着我家101的卧室")).contains("只给召集人看");
        zheng.says("2");
        assertThat(zheng.says("因为夏天招蚊子")).contains("讨论里了");
        sends(topic, "/poll/count", "close=true");

        assertThat(shown(new Clerk(program), topic.replace("/inbox", "/r")).text())
                .contains("离我家窗户太近了", "每户别超过300块", "夏天招蚊子")
                .doesNotContain("卧室");
    }

    @Test
    void aReassignedActionItemKeepsItsDeadline() throws Exception {
        LocalDate due = today().plusWeeks(3);
        sends(
                sends(TOPICS, "", "title=修围墙", "place=2号楼"),
                "/decision",
                "actionItem0=补好围墙",
                "assignee0=" + staffId("赵师傅"),
                "due0=" + due);
        TicketNumber wall = TestResident.numberIn(hears(fitterZhao, "补好围墙"));
        program.bean(TicketService.class)
                .change(
                        wall,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                                .withAssignee(wangFang.id()))
                .block();
        clock.becomes(due + "T17:00");
        program.bean(SlaJobs.class).run().block();
        assertThat(ticket(wall).assignee()).isEqualTo(wangFang.id());
        clock.becomes(due + "T18:01");
        await("the missed date")
                .until(() -> !program.rows("select 1 from ticket_event where type = 'overdue' and ticket_id = "
                                + ticket(wall).id().value())
                        .isEmpty());
    }

    @Test
    void aTopicNotifiesAtMostThreeTimes() throws Exception {
        TestResident auntLi = livingAt("11号楼1单元101");
        String topic = sends(TOPICS, "", "title=车棚怎么管", "place=11号楼", "meetingAt=" + today() + "T19:00", "venue=车棚");
        hears(auntLi, "请您来商量");
        sends(topic, "/poll", "options=收费\n不收费");
        hears(auntLi, "想听您的意见");
        sends(topic, "/decision", "rule=不收费");
        sends(topic, "/entries", "kind=PROGRESS", "content=告示贴出去了");
        sends(topic, "/result", "result=照旧不收费");
        hears(auntLi, "照旧不收费");
        assertThat(heard(auntLi, "")).hasSize(3);
        assertThat(publicText(topic)).contains("告示贴出去了");
    }

    @Test
    void aTopicTitleWithAPersonalNameIsNotPublished() throws Exception {
        TestResident neighbour = livingAt("2号楼1单元101");
        String topic = TOPICS + "/" + found(neighbour.says("我提议管管王建国大爷在楼道堆废品的事"), "议题 (\\d+)");
        assertThat(livingAt("2号楼1单元102").says("议题")).doesNotContain("废品");
        assertThat(tries(topic, "", "title=王建国大爷堆废品")).contains("personal");
        sends(topic, "/drop", "reason=我们上门去劝");
        hears(neighbour, "没有上会。原因：我们上门去劝");
        assertThat(new Clerk(program).get(topic.replace("/inbox", "/r")).body()).doesNotContain("废品");
    }

    @Test
    void threeReportsBecomeAProposal() throws Exception {
        List<TicketNumber> reports = Stream.of("1号楼1单元门口垃圾没人清", "1号楼1单元门口的垃圾好几天没人清", "1号楼1单元门口垃圾没人清，臭死了")
                .map(words -> TestResident.of(program).reports(words))
                .toList();
        await("the proposal").untilAsserted(() -> {
            program.bean(TopicSuggestionJob.class).suggest().block();
            assertThat(program.rows("select 1 from topic join topic_report on topic_id = id where status = 'proposed'"))
                    .hasSize(3);
        });
        assertThat(page("/inbox/tickets/" + reports.get(0)).text()).containsPattern("议题 \\d+ 幸福里1号楼");
    }

    @Test
    void votesAtOnceStayWithinTheElectorate() throws Exception {
        List<TestResident> homes = IntStream.range(101, 107)
                .mapToObj(room -> livingAt("12号楼1单元" + room))
                .toList();
        String topic = sends(TOPICS, "", "title=换不换信箱", "place=12号楼", "options=换\n不换", "electorate=4");
        homes.forEach(home -> hears(home, "换不换信箱"));
        List<String> replies =
                homes.stream().map(home -> home.postsSoon(home.text("1", TestResident.nextMsgId()))).toList().stream()
                        .map(reply -> reply.join().body())
                        .toList();
        assertThat(replies).filteredOn(reply -> reply.contains("您选的是")).hasSize(4);
        assertThat(publicText(topic)).contains("收到 4 票");
    }

    @Test
    void aPollIsNotAskedAThirdTime() throws Exception {
        TestResident resident = livingAt("11号楼1单元101");
        sends(TOPICS, "", "title=空地改成什么", "place=11号楼", "options=充电桩\n健身器材");
        hears(resident, "空地改成什么");
        assertThat(resident.says("好的")).contains("请回个数字");

        assertThat(resident.says("好的")).contains("没有当成您的回答").doesNotContain("请回个数字");
        assertThat(resident.says("2")).contains("您选的是：健身器材");
    }

    @Test
    void anOpinionBecomesNoTicketUnlessTheResidentSaysSo() throws Exception {
        TestResident resident = livingAt("11号楼1单元101");
        String topic = sends(TOPICS, "", "title=空地改成什么", "place=11号楼", "options=充电桩\n健身器材");
        hears(resident, "空地改成什么");
        assertThat(resident.says("充电桩太危险了")).contains("还没有记");
        assertThat(resident.says("2，我是302的王芳，501老李总占地方")).contains("您选的是：健身器材");
        assertThat(shown(phoneOf(resident), topic.replace("/inbox", "/r")).text())
                .doesNotContain("老李");
        assertThat(resident.says("健身器材会不会太占地方")).contains("刚才选的还算数");
        assertThat(resident.says("别的事")).contains("另外办").doesNotContain("还算数");
    }
}
