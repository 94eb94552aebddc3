package org.bandeng.reporting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.bandeng.community.StaffMember;
import org.bandeng.support.Clerk;
import org.bandeng.support.ConfidentialScript;
import org.bandeng.support.FakeWeChat;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a secretary reads and hands in: the page of a topic, its minutes, the history of a visit, and the report for the 街道. */
@Tag(Tags.SLOW)
class ReportStoriesIT extends FigureStories {

    private static final String TOPICS = "/inbox/topics";
    private static final String VISITS = "/inbox/visits";
    private static final String WEEK = "/inbox/figures/week";

    @Test
    void aSecretPollShowsOnlyItsTurnoutUntilItCloses() throws Exception {
        List<TestResident> voters = Stream.of(2, 2, 2, 2, 2, 3, 3, 3, 10, 10)
                .map(building -> livingAt(building + "号楼1单元101"))
                .toList();
        String topic = sends(TOPICS, "", "title=快递柜放哪里");
        sends(topic, "/poll", "options=南门\n北门车棚", "audience=RESIDENTS");
        voters.forEach(voter -> hears(voter, "快递柜"));
        assertThat(voters.get(0).says("2，因为离家近")).contains("截止以后");
        voters.stream().skip(1).forEach(voter -> voter.says("1"));
        assertThat(voters.get(9).says("因为南门宽敞")).contains("截止以后");

        for (String path : List.of(topic, topic + "/minutes", topic.replace("/inbox", "/r"))) {
            assertThat(page(path).text()).contains("收到 10 票").doesNotContain("9 票", "1 票", "离家近", "宽敞");
            assertThat(page(path).select(".by-building, progress[max=10]")).isEmpty();
        }

        sends(topic, "/poll/count", "close=true");
        assertThat(page(topic).text()).contains("9 票", "离家近", "宽敞");
        assertThat(page(topic).select(".by-building tr").eachText())
                .containsExactly("楼栋 南门 北门车棚 票数", "幸福里2号楼 4 1 5", "幸福里3号楼、幸福里10号楼 5 0 5");
        assertThat(page(topic).select(".by-building progress")).hasSize(4);
    }

    @Test
    void theTopicPageShowsThePresentStageFirst() throws Exception {
        TestResident second = livingAt("2号楼1单元101");
        TestResident tenth = livingAt("10号楼1单元101");
        String topic = sends(TOPICS, "", "title=快递柜放哪里");
        assertThat(page(topic).select(".stages li").eachText()).containsExactly("起因", "讨论", "开会", "投票", "决定", "结果");
        assertPresent(topic, "讨论", "discussion");

        sends(topic, "/poll", "options=南门\n北门车棚");
        hears(second, "快递柜");
        hears(tenth, "快递柜");
        tenth.says("1");
        second.says("2");
        assertPresent(topic, "投票", "poll");

        sends(topic, "/poll/count", "close=true");
        assertPresent(topic, "决定", "decision");
        sends(topic, "/decision", "rule=两处各放一组");
        assertPresent(topic, "结果", "decision", "result");
    }

    private void assertPresent(String topic, String stage, String... sections) throws Exception {
        Document page = page(topic);
        assertThat(page.select(".stages [aria-current]").text()).isEqualTo(stage);
        assertThat(page.select("main > section").eachAttr("id"))
                .startsWith(sections)
                .doesNotHaveDuplicates();
    }

    @Test
    void theInvitationCountsWhoComes() throws Exception {
        TestResident auntLi = livingAt("9号楼1单元101");
        TestResident zhou = livingAt("9号楼1单元102");
        TestResident student = livingAt("9号楼1单元201");
        TestResident elsewhere = livingAt("8号楼1单元101");
        String topic = sends(
                TOPICS, "", "title=楼前空地怎么用", "place=9号楼", "meetingAt=" + today().plusDays(1) + "T19:00", "venue=小广场");
        assertThat(hears(auntLi, "请您来商量")).contains("我来开会");
        hears(zhou, "请您来商量");

        assertThat(auntLi.says("我来")).contains("算上您了", "小广场");
        assertThat(auntLi.says("我来开会")).contains("算上您了");
        assertThat(zhou.says("来不了")).contains("不等您了");
        assertThat(elsewhere.says("我来开会")).contains("没查到");
        assertThat(elsewhere.says("我来")).doesNotContain("算上您了");
        Clerk phone = phoneOf(student);
        String open = topic.replace("/inbox", "/r");
        assertThat(phone.fillIn(shown(phone, open), open, "coming=true")).endsWith("expected");
        assertThat(page(topic).select("#expected").text()).contains("说了要来：2 位", "9号楼1单元101", "9号楼1单元201");
        assertThat(publicText(topic)).contains("2 位说要来").doesNotContain("单元");
        assertPresent(topic, "开会", "meeting");

        assertThat(student.says("来不了了")).contains("不等您了");
        assertThat(page(topic).text()).contains("说了要来：1 位");
    }

    @Test
    void whoeverWantedToComeHearsOfANewTime() throws Exception {
        TestResident auntLi = livingAt("8号楼2单元101");
        String topic = sends(
                TOPICS,
                "",
                "title=车棚收不收费",
                "place=8号楼",
                "options=收费\n不收费",
                "meetingAt=" + today() + "T19:00",
                "venue=车棚");
        hears(auntLi, "车棚收不收费");
        assertThat(auntLi.says("我来开会")).contains("算上您了");
        assertThat(auntLi.says("不收费")).contains("您选的是：不收费");

        sends(topic, "/meeting", "meetingAt=" + today() + "T20:00", "venue=门卫室");
        hears(auntLi, "门卫室");
        assertThat(page(topic).text()).contains("说了要来：0 位");
        assertThat(auntLi.says("我来")).contains("算上您了");

        // The topic has no notification left but the one for its result.
        sends(topic, "/meeting", "meetingAt=" + today() + "T20:00", "venue=会客厅");
        hears(auntLi, "会客厅");
    }

    @Test
    void theMinutesPrintWithTheirAttendance() throws Exception {
        TestResident auntLi = livingAt("5号楼1单元301");
        String topic = sends(TOPICS, "", "title=空花廊怎么用", "place=5号楼", "meetingAt=" + today() + "T10:00", "venue=楼下");
        auntLi.says("我到了");
        sends(topic, "/guests", "names=张阿姨 吴德贵");
        sends(topic, "/entries", "kind=MINUTES", "content=吴德贵说花廊空着可惜\n张阿姨担心吵");
        sends(topic, "/decision", "actionItem0=装六个充电桩", "assignee0=" + staffId("赵师傅"));

        Document minutes = page(page(topic).select("a:contains(打印纪要)").attr("href"));

        assertThat(minutes.select(".attendance span").eachText()).containsExactly("幸福里5号楼1单元301", "张阿姨", "吴德贵");
        assertThat(minutes.select(".paper").text()).contains("到会人员（3 位）", "10:00", "楼下", "张阿姨担心吵", "装六个充电桩 赵师傅");
        assertThat(colleague(StaffMember.Role.HANDLER, "幸福里3号楼")
                        .get(topic + "/minutes")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void aVisitKeepsItsHistory() throws Exception {
        aVisitIsDue("秦奶奶");
        assertThat(stewardChen.says("敲了半天门没人应")).contains("两个小时后");
        clock.becomes(today() + "T11:32");
        hears(stewardChen, "请再去看一次秦奶奶");
        stewardChen.says("还是没人应");
        hears(convenor, "还没有人见到秦奶奶");
        convenor.says("打通了");
        String history = page(VISITS).select("a:contains(每次看望的经过)").attr("href");

        assertThat(page(history).select(".history li").eachText())
                .map(line -> line.replaceFirst("^\\S+ ", ""))
                .containsExactly("请人去了 系统", "没人应 陈秀英 下一步：两个小时后再去", "再去一次 系统", "没人应 陈秀英 下一步：打电话", "打通了 管理员");
        assertThat(colleague(StaffMember.Role.DISPATCHER).get(history).statusCode())
                .isEqualTo(404);
    }

    private void aVisitIsDue(String name) throws Exception {
        sends(
                VISITS,
                "",
                "name=" + name,
                "address=5号楼1单元301",
                "consent=本人同意",
                "steward=" + staffId("陈秀英"),
                "day=1",
                "time=09:30");
        clock.becomes(today() + "T09:31");
        hears(stewardChen, "今天请去看看" + name);
    }

    @Test
    void theWeeklyReportAgreesWithTheStatisticsAndNamesNobody() throws Exception {
        LocalDate monday = today();
        aVisitIsDue("尤奶奶");
        assertThat(stewardChen.says("见到人了")).contains("联系上了");
        fixedWithPhotos("3号楼2单元楼道灯坏了，我叫王建国，电话13812345678");
        registered("lighting", "3号楼1单元");
        registered("elevator", "7号楼1单元");
        String topic = sends(TOPICS, "", "title=车棚 & 充电桩", "place=7号楼");
        sends(topic, "/result", "result=钥匙放在2单元501，电话13900001111");
        clerk.fillIn(page(TOPICS), TOPICS + "/closed", "title=装修震裂了墙", "parties=楼上\n楼下");
        ConfidentialScript noise = new ConfidentialScript(program);
        try (noise) {
            registered("noise", "11号楼1单元");
            clock.goOn(Duration.ofDays(7));
            Document report = page(WEEK);
            Map<String, byte[]> word =
                    unzip(clerk.download(report.select("#word").attr("href")));
            Document figures = page("/inbox/figures?from=%s&until=%s".formatted(monday, monday.plusDays(6)));

            for (String figure : List.of("新登记", "期内办结", "办结率", "按时率", "满意率", "接单用时", "办结用时")) {
                String value = "div:has(> dt:containsOwn(%s)) > dd".formatted(figure);
                assertThat(report.selectFirst(value).text())
                        .as(figure)
                        .isEqualTo(figures.selectFirst(value).text());
            }
            assertThat(report.select(".buildings li").eachText()).contains("3号楼 2", "7号楼 1", "11号楼 0");
            assertThat(report.select("tr").eachText()).anyMatch(row -> row.matches("照明报修 幸福里3号楼 2 \\d+, \\d+ 1 件在办"));
            assertThat(report.select(".paper img")).hasSize(2);
            assertThat(List.of(
                            report.select(".paper").text(),
                            xml(word, "word/document.xml").text()))
                    .allSatisfy(text -> assertThat(text)
                            .contains("幸福里社区工作周报", "共登记事项 4 件", "不公开的事项", "车棚 & 充电桩", "钥匙放在", "看望 1 次", "幸福里3号楼：照明报修")
                            .doesNotContain("噪音", "王建国", "138", "1111", "501", "尤奶奶", "震裂"));
            assertIsWhole(word);
            assertThat(xml(word, "word/charts/chart1.xml").select("c|pt").eachText())
                    .containsExactly("照明报修", "电梯故障", "2", "1");
            assertThat(page("/inbox/audit").text()).contains("导出 周报");
        }
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void theReportKeepsToItsMakersAreaAndRole() throws Exception {
        String month = "/inbox/figures/month?of=" + today();
        aVisitIsDue("许奶奶");
        stewardChen.says("见到人了");
        fixedWithPhotos("4号楼2单元楼道灯坏了");
        registered("elevator", "7号楼1单元");
        sends(TOPICS, "", "title=七号楼换电梯", "place=7号楼");

        Document report = shown(colleague(StaffMember.Role.HANDLER, "幸福里4号楼"), month);

        assertThat(report.select(".buildings li").eachText()).containsExactly("4号楼 1");
        assertThat(report.select(".paper").text())
                .contains("工作月报", "制表人负责的区域", "本月还没有结束", "办理后")
                .doesNotContain("电梯", "看望");
        assertThat(shown(colleague(StaffMember.Role.VIEWER), month).select(".paper img"))
                .isEmpty();
        Document without = page(report.select("a:contains(不用这个案例)").attr("href"));
        assertThat(without.select(".paper img")).isEmpty();
        assertThat(unzip(clerk.download(without.select("#word").attr("href"))).keySet())
                .noneMatch(name -> name.endsWith(".jpg"));
    }

    @Test
    void anEmptyWeekAndABadDateAreExplained() throws Exception {
        assertThat(page(WEEK + "?of=2001-01-03").text()).contains("2001年1月1日至2001年1月7日", "没有新登记的事项");
        assertIsWhole(unzip(clerk.download(WEEK + ".docx?of=2001-01-03")));
        String next = clerk.get(WEEK + ".docx?of=2026-02-30")
                .headers()
                .firstValue("location")
                .orElseThrow();
        assertThat(page(next).text()).contains("日期看不懂");
    }

    @Test
    void onlyWholeWeeksAreCompared() throws Exception {
        LocalDate first = today();
        registered("lighting", "3号楼1单元");
        clock.goOn(Duration.ofDays(7));
        registered("lighting", "5号楼1单元");
        registered("elevator", "7号楼1单元");
        String second = WEEK + "?of=" + today();

        assertThat(page(WEEK + "?of=" + first).text()).contains("共登记事项 1 件", "没有完整的记录可比");
        assertThat(page(second).text()).contains("至今共登记事项 2 件。").doesNotContain("增加");
        clock.goOn(Duration.ofDays(7));
        assertThat(page(second).text()).contains("共登记事项 2 件", "增加 1 件");
    }

    @Test
    void theAnnualReportCountsByMonth() throws Exception {
        registered("elevator", "7号楼1单元");
        Document report = page(page("/inbox/figures").select("a:contains(年报)").attr("href") + "?of=" + today());
        Map<String, byte[]> word = unzip(clerk.download(report.select("#word").attr("href")));
        String opened = page("/inbox/figures?from=" + today().withDayOfYear(1))
                .selectFirst("dt:containsOwn(新登记) + dd")
                .text();

        assertThat(report.select(".columns span").eachText()).hasSize(12).startsWith("1月");
        assertIsWhole(word);
        assertThat(xml(word, "word/document.xml").text()).contains("工作年报", "本年度共登记事项 " + opened + " 件", "上年同期");
        assertThat(page("/inbox/figures/year?of=" + today().plusYears(1)).text())
                .contains("上年 " + opened);
    }

    @Test
    void aSpanIsServedWholeOrRefused() throws Exception {
        registered("elevator", "7号楼1单元");
        assertThat(page("/inbox/figures?from=" + today().minusDays(799)).select(".columns li"))
                .hasSize((int) YearMonth.from(today().minusDays(799)).until(YearMonth.from(today()), ChronoUnit.MONTHS)
                        + 1);
        assertThat(page("/inbox/figures?from=2001-01-01").text()).contains("最多统计 10 年");
        for (Map.Entry<String, String> span : Map.of(
                        "from=2026-02-01&until=2026-01-01",
                        "比结束日期晚",
                        "from=2026-02-30",
                        "看不懂",
                        "until=-2026-01-01",
                        "看不懂")
                .entrySet()) {
            assertThat(page("/inbox/figures?" + span.getKey()).select("main").text())
                    .contains(span.getValue())
                    .doesNotContain("办结率");
            assertThat(clerk.get("/inbox/tickets.xlsx?" + span.getKey()).body()).contains(span.getValue());
        }
    }

    @Test
    void onlyTheSameThingIsARepeatedProblem() throws Exception {
        TestResident caller = TestResident.of(program);
        caller.says("你好");
        for (String words : List.of("门口结冰了没人铲", "楼道墙上贴满了小广告", "门口垃圾没人清", "有人乱发传单", "垃圾桶满了", "的垃圾箱三天没倒")) {
            wangFang.registersFor(caller.openId(), "sanitation", "6号楼1单元", "6号楼1单元" + words);
        }
        for (String words : List.of("楼道好久没人打扫", "楼道一直没人打扫，很脏")) {
            wangFang.registersFor(caller.openId(), "sanitation", "8号楼1单元", words);
        }
        await("the issues")
                .until(() -> program.rows(
                                "select 1 from ticket where issue_id is null and category = 'sanitation' and not words_forgotten")
                        .isEmpty());

        assertThat(page(WEEK + "?of=" + today()).select("tr:contains(件在办)").eachText())
                .map(row -> row.replaceFirst(" \\d+, \\d+", ""))
                .containsExactlyInAnyOrder("环境卫生（垃圾桶） 幸福里6号楼 2 2 件在办", "环境卫生 幸福里8号楼 2 2 件在办");
    }

    private static void fixedWithPhotos(String words) {
        TestResident resident = TestResident.of(program);
        TicketNumber number = resident.reports(words);
        resident.sendsPicture("before-" + number);
        await("the photo")
                .until(() -> !program.rows(
                                "select 1 from media where status = 'stored' and resident_id = " + idOf(resident))
                        .isEmpty());
        clock.goOn(Duration.ofMinutes(10));
        wangFang.does(TicketAction.ACCEPT, number, "");
        clock.goOn(Duration.ofMinutes(5));
        wangFang.shows(number, FakeWeChat.JPEG);
        assertThat(wangFang.resolves(number, "给王建国换好了")).isTrue();
    }

    private static TicketNumber registered(String category, String place) {
        TestResident caller = TestResident.of(program);
        caller.says("你好");
        return wangFang.registersFor(caller.openId(), category, place, "请来看看");
    }

    /** Word refuses a file with broken XML, or with a reference to a part that is missing. */
    private static void assertIsWhole(Map<String, byte[]> word) throws Exception {
        for (Map.Entry<String, byte[]> part : word.entrySet()) {
            if (!part.getKey().endsWith(".jpg")) {
                DocumentBuilderFactory.newDefaultNSInstance()
                        .newDocumentBuilder()
                        .parse(new ByteArrayInputStream(part.getValue()));
                assertThat(new String(part.getValue(), StandardCharsets.UTF_8)).doesNotContain("thymeleaf", "<th:");
            }
        }
        Document relationships = xml(word, "word/_rels/document.xml.rels");
        assertThat(relationships.select("Relationship").eachAttr("Target"))
                .allMatch(target -> word.containsKey("word/" + target));
        Document document = xml(word, "word/document.xml");
        assertThat(relationships.select("Relationship").eachAttr("Id"))
                .containsAll(document.getAllElements().eachAttr("r:id"))
                .containsAll(document.getAllElements().eachAttr("r:embed"));
        assertThat(document.select("wp|docPr").eachAttr("id")).doesNotHaveDuplicates();
    }
}
