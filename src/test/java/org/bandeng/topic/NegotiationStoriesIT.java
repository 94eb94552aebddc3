package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cases of the founding documents that are settled in confidence. */
@Tag(Tags.SLOW)
class NegotiationStoriesIT extends TownStories {

    private TestResident joins(String topic, String party) throws Exception {
        TestResident resident = TestResident.of(program);
        assertThat(resident.event("SCAN", "negotiation:0:" + code(topic, party)))
                .contains("参加");
        return resident;
    }

    private String code(String topic, String party) throws Exception {
        return page(topic).select("#parties li:contains(" + party + ") code").text();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void twoPartiesAgreeOnCompensationInAClosedTopic() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=装修震裂了墙", "parties=李女士\n周先生");
        String used = code(topic, "李女士");
        TestResident li = joins(topic, "李女士");
        TestResident zhou = joins(topic, "周先生");
        TestResident stranger = TestResident.of(program);
        assertThat(stranger.event("SCAN", "negotiation:0:" + used)).contains("用过了");
        assertThat(li.says("我家墙裂了，得赔我5000")).contains("给对方看吗");
        li.says("可以");
        assertThat(hears(zhou, "有了新的方案")).doesNotContain("5000");
        assertThat(heard(li, "offer-shared")).isEmpty();
        li.sendsPicture("the-crack");
        zhou.says("跟你们交个底，4200以内都行");
        zhou.says("别告诉他");
        zhou.says("我只能出3000");
        assertThat(zhou.says("1")).contains("李女士（第 1 轮）：我家墙裂了，得赔我5000");
        assertThat(shown(phoneOf(li), topic.replace("/inbox", "/r")).text())
                .contains("周先生 第 1 轮 我只能出3000")
                .doesNotContain("4200");

        sends(topic, "/terms", "terms=周先生赔3500元");
        String outdated = choice(zhou, "3500元", "同意");
        zhou.says("同意");
        hears(li, "3500元");
        assertThat(li.says("不同意，太少了")).contains("接着谈");
        sends(topic, "/terms", "terms=周先生一周内赔4000元");
        hears(li, "4000元");
        assertThat(li.says("同意，但是要先道歉")).contains("一字一句");
        assertThat(li.says("同意，另外他得先付3000")).contains("一字一句");
        assertThat(li.says("同意")).contains("等各方都确认");
        assertThat(li.says("4000太少了，我要4500")).contains("一字一句");
        assertThat(li.says("同意")).contains("等各方都确认");
        assertThat(zhou.taps(outdated, "同意")).contains("已经改过");
        taps(zhou, "4000元", "同意");
        hears(li, "各方都确认了");
        assertThat(page(topic + "/sheet").text()).contains("调解协议书", "赔4000元", "李女士（签字");

        for (TestResident party : List.of(li, zhou, convenor)) {
            assertThat(page("/inbox/residents/" + idOf(party)).text())
                    .doesNotContain("5000", "3000", "4200", "4000", "震裂");
        }
        Clerk colleague = new Clerk(program);
        colleague.logIn("wangfang", "never-used");
        assertThat(shown(colleague, "/inbox/topics").text()).doesNotContain("震裂");
        for (String path : List.of(
                topic,
                topic + "/sheet",
                "/inbox/media/" + program.value("select id from media where resident_id = " + idOf(li)))) {
            assertThat(colleague.get(path).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(phoneOf(stranger).get(topic.replace("/inbox", "/r")).statusCode())
                .isEqualTo(404);
        assertThat(stranger.says("议题 " + found(topic, "(\\d+)"))).contains("没有找到");

        clock.goOn(Duration.ofDays(31));
        hears(li, "都做到了吗");
        li.says("钱收到了");
        assertThat(page(topic).text()).contains("回访：都做到了");
        assertFewForms();
    }

    @Test
    void aUnionAndACompanyAgreeOnAPayRise() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "forum=集体协商", "title=保洁员的工资", "parties=工会\n公司", "members=职工");
        TestResident union = joins(topic, "工会");
        TestResident cleaner = joins(topic, "职工");
        joins(topic, "职工");
        assertThat(cleaner.says("夏天想要高温补贴")).contains("只有主持的人看得到");
        union.says("每月涨500");
        union.says("给对方看");
        sends(topic, "/entries", "kind=OFFER", "author=公司", "content=每月涨300");
        union.says("那就涨400");
        union.says("好");
        assertThat(page(topic).text()).contains("工会 第 1 轮 每月涨500", "公司 第 1 轮 每月涨300", "工会 第 2 轮 那就涨400", "高温补贴");
        sends(topic, "/terms", "terms=每月涨400，另发高温补贴");
        taps(union, "一字一句", "同意");
        sends(topic, "/terms/signed");
        hears(cleaner, "每月涨400，另发高温补贴");
        assertFewForms();
    }

    @Test
    void everyDemandOfAMemberStaysAnonymous() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "forum=集体协商", "title=保洁员的工资", "parties=工会\n公司", "members=职工");
        TestResident cleaner = joins(topic, "职工");

        for (String demand : List.of("夏天想要高温补贴", "还有休息室的空调坏了半年没人修", "3号楼2单元楼道灯坏了，早班摸黑扫地")) {
            assertThat(cleaner.says(demand)).contains("只有主持的人看得到");
            assertThat(page(topic).text()).contains(demand);
            assertThat(page("/inbox/residents/" + idOf(cleaner)).text()).doesNotContain(demand);
            clock.goOn(Duration.ofDays(2));
        }

        assertThat(program.rows("select 1 from ticket")).isEmpty();
        assertThat(program.rows("select 1 from message where unread_by is not null"))
                .isEmpty();
    }

    @Test
    void finishingAMediationResolvesItsTicketWithoutItsWords() throws Exception {
        TestResident reporter = TestResident.of(program);
        TicketNumber dispute = reporter.reports("3号楼2单元楼上半夜装修太吵了");
        String topic = sends("/inbox/topics", "/closed", "title=装修噪音", "parties=楼上\n楼下", "tickets=" + dispute);
        sends(topic, "/terms", "terms=赔两千");
        sends(topic, "/terms/signed");
        sends(topic, "/terms/signed");

        sends(topic, "/result", "result=两千已付清");

        assertThat(ticket(dispute).status().isOpen()).isFalse();
        assertThat(hears(reporter, "已经结案")).doesNotContain("两千");
    }

    @Test
    void aPartyCanStillReportAndCallForHelp() throws Exception {
        TestResident li = joins(sends("/inbox/topics", "/closed", "title=漏水赔偿", "parties=楼上\n楼下"), "楼下");
        assertThat(li.says("2号楼2单元楼道灯坏了")).contains("编号");
        assertThat(li.says("我家在2号楼2单元301，马桶堵了")).contains("别的事");
        assertThat(li.says("别的事")).contains("编号");
        assertThat(li.says("我要他赔2000")).contains("漏水赔偿");
        assertThat(li.says("2号楼着火了")).contains("119");
    }

    @Test
    void theMediatorCannotPassOnARefusedOffer() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        TestResident li = joins(topic, "李女士");
        TestResident zhou = joins(topic, "周先生");
        zhou.says("跟你们交个底，4200以内都行");
        assertThat(zhou.says("别告诉他")).contains("不给对方看");
        zhou.says("实在不行4300也认了");
        li.says("我只想睡个安稳觉");

        assertThat(page(topic).text()).contains("不同意把自己说的方案给对方看");
        assertThat(page(topic).select("li:has(.withheld)").eachText()).hasSize(2);
        assertThat(page(topic).select("li:has(form[action$=/offer])").text())
                .contains("安稳觉")
                .doesNotContain("4200", "4300");
        for (var entry : program.rows(
                "select id from topic_entry where author = '周先生' and topic_id = " + found(topic, "(\\d+)"))) {
            clerk.submit(
                    page(topic),
                    topic + "/entries/offer",
                    Map.of("item", entry.get("id").toString()));
        }
        assertThat(shown(phoneOf(li), topic.replace("/inbox", "/r")).text()).doesNotContain("4200", "4300", "不同意把");
        assertThat(heard(zhou, "share-request")).isEmpty();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void aStatementIsShownOnlyAfterItsAuthorAgrees() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        TestResident li = joins(topic, "李女士");
        TestResident zhou = joins(topic, "周先生");
        li.says("我只想睡个安稳觉");

        sends(topic, "/entries/offer");

        assertThat(readBy(zhou, topic)).doesNotContain("安稳觉");
        assertThat(hears(li, "可以给对方看吗")).contains("安稳觉");
        assertThat(page(topic).select("li:contains(安稳觉)").text()).contains("在等答复");
        assertThat(page("/inbox/residents/" + idOf(li)).text()).doesNotContain("安稳觉");
        zhou.taps(choice(li, "可以给对方看吗", "给对方看"), "给对方看");
        assertThat(readBy(zhou, topic)).doesNotContain("安稳觉");

        assertThat(li.says("好的")).contains("各方的方案");
        hears(zhou, "有了新的方案");
        assertThat(readBy(zhou, topic)).contains("安稳觉");
    }

    @Test
    void aRefusalIsShownToTheMediatorAndIsFinal() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        TestResident li = joins(topic, "李女士");
        TestResident zhou = joins(topic, "周先生");
        li.says("我正在跟爱人闹离婚");
        Document stale = page(topic);
        sends(topic, "/entries/offer");
        hears(li, "可以给对方看吗");

        assertThat(li.says("不给")).contains("不给对方看");

        assertThat(page(topic).select("li:contains(闹离婚)").text()).contains("本人不同意给对方看");
        assertThat(page(topic).select("form[action$=/offer]")).isEmpty();
        assertThat(clerk.fillIn(stale, topic + "/entries/offer")).contains("problem=withheld");
        assertThat(li.says("协商")).doesNotContain("闹离婚");
        assertThat(readBy(zhou, topic)).doesNotContain("闹离婚");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            可以，但是别提我爱人 | 我再想想
            给他看，不过要说得含糊点 | 我再想想
            我要他先道歉           | 给对方看
            他家空调是去年装的     | 可以
            """)
    void otherWordsAreNoConsent(String first, String second) throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        TestResident li = joins(topic, "李女士");
        TestResident zhou = joins(topic, "周先生");
        li.says("我正在跟爱人闹离婚");
        sends(topic, "/entries/offer");
        hears(li, "可以给对方看吗");

        li.says(first);
        li.says(second);

        assertThat(readBy(zhou, topic)).doesNotContain("闹离婚");
        assertThat(page(topic).text()).contains(first, "在等答复");
        assertThat(li.says("协商")).contains("闹离婚", "可以给对方看吗");
    }

    @Test
    void consentIsNotAskedAThirdTime() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        TestResident li = joins(topic, "李女士");
        TestResident zhou = joins(topic, "周先生");
        li.says("我正在跟爱人闹离婚");
        sends(topic, "/entries/offer");
        hears(li, "可以给对方看吗");
        assertThat(li.says("那就给他看吧")).contains("闹离婚");

        assertThat(li.says("那就给他看吧")).contains("没有当成您的回答");
        assertThat(readBy(zhou, topic)).doesNotContain("闹离婚");
    }

    @Test
    void aTemplateWithoutTheWordsAsksForNoConsent() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        TestResident li = joins(topic, "李女士");
        TestResident zhou = joins(topic, "周先生");
        li.says("我只想睡个安稳觉");
        clock.goOn(Duration.ofDays(3));

        sends(topic, "/entries/offer");
        hears(li, "有件事想问您");
        li.says("好的");

        assertThat(readBy(zhou, topic)).doesNotContain("安稳觉", "想问您");
        assertThat(readBy(li, topic)).contains("想问您");
        assertThat(li.says("协商")).contains("安稳觉", "可以给对方看吗");
        li.says("给对方看");
        assertThat(readBy(zhou, topic)).contains("安稳觉");
    }

    @Test
    void aReplacedPartyCannotBeAsked() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        joins(topic, "李女士").says("我只想睡个安稳觉");
        sends(topic, "/parties/replace");

        assertThat(tries(topic, "/entries/offer")).contains("problem=author-gone");
    }

    @Test
    void aDoubtfulYesIsAskedAgain() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        TestResident li = joins(topic, "李女士");
        TestResident zhou = joins(topic, "周先生");
        li.says("我只想睡个安稳觉");
        sends(topic, "/entries/offer");
        hears(li, "可以给对方看吗");

        assertThat(li.says("应该可以吧")).contains("还没有给对方看");

        assertThat(readBy(zhou, topic)).doesNotContain("安稳觉");
        li.says("给对方看");
        assertThat(readBy(zhou, topic)).contains("安稳觉");
    }

    /** Returns what a party finds on the topic's page. */
    private static String readBy(TestResident party, String topic) throws Exception {
        return shown(phoneOf(party), topic.replace("/inbox", "/r")).text();
    }

    @Test
    void aPartyTakesAnOfferBack() throws Exception {
        String topic = sends("/inbox/topics", "/closed", "title=空调滴水", "parties=李女士\n周先生");
        TestResident zhou = joins(topic, "周先生");
        zhou.says("我出4400");
        zhou.says("给对方看");
        Object offer = program.value("select max(id) from topic_entry where kind = 'offer'");

        assertThat(zhou.taps("negotiation-share:" + offer + ":2", "不给")).contains("撤回来了");
        assertThat(shown(phoneOf(joins(topic, "李女士")), topic.replace("/inbox", "/r"))
                        .text())
                .doesNotContain("4400");
    }
}
