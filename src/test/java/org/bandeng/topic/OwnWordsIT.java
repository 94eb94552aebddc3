package org.bandeng.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.bandeng.TownStories;
import org.bandeng.chinese.ChineseDates;
import org.bandeng.conversation.correction.ForcedModel;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Residents who know no command take part in topics and mediations. */
@Tag(Tags.SLOW)
class OwnWordsIT extends TownStories {

    private static final String TOPICS = "/inbox/topics";
    private static final String OPTIONS = "options=换成木椅\n修好铁椅\n不换";

    private String meeting(String more) throws Exception {
        return sends(TOPICS, "", "title=椅子换不换", "place=5号楼", "meetingAt=" + today() + "T19:00", "venue=花廊", more);
    }

    @Test
    void anInvitationAnswersAndPublishesNothing() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        String topic = meeting("description=");
        hears(li, "请您来商量");

        assertThat(li.says("几点开会")).contains("19:00在花廊").hasLineCount(3);
        assertThat(li.says("在哪儿开")).contains("19:00在花廊");
        assertThat(li.says("晚上的会我参加")).contains("我来开会", "不来开会");
        assertThat(li.says("好的")).contains("名单我先不动");
        assertThat(li.says("我来")).contains("算上您了");
        li.says("铁椅子冬天冰屁股");
        hears(convenor, "几点开会");
        assertThat(heard(convenor, "remark")).hasSize(1);
        assertThat(page("/inbox").html()).contains("/inbox/residents/" + idOf(li));
        assertThat(page(topic).select("#remarks a").eachAttr("href")).contains("/inbox/residents/" + idOf(li));
        assertThat(page(topic).text()).contains("几点开会", "冰屁股");
        assertThat(publicText(topic)).doesNotContain("几点", "冰屁股");
        li.says("好的");
        li.says("公开");
        assertThat(publicText(topic)).contains("冰屁股");
        assertThat(li.says("花廊的路灯坏了")).contains("编号");
    }

    @ParameterizedTest
    @CsvSource({"换成木椅|修好铁椅|不换, 下午的会我参加", "上午锻炼|下午锻炼, 下午的会我参加", "装在楼下|不装, 下午的会我来不了"})
    void anAnswerToTheInvitationIsNoChoiceInItsPoll(String options, String words) throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        String topic = meeting("options=" + options.replace('|', '\n'));
        hears(li, "想听您的意见");

        assertThat(li.says(words)).contains("我来开会", "不来开会");
        assertThat(publicText(topic)).contains("收到 0 票");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            木头的好，铁的冬天没法坐      | “换成木椅”，对吗
            投票/木头的好，铁的冬天没法坐 | “换成木椅”，对吗
            投票/不换                     | “不换”，对吗
            投票/2/3                      | 您选的是：不换
            """)
    void wordsFindTheirPollAmongTwo(String messages, String reply) throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        sends(TOPICS, "", "title=椅子换不换", "place=5号楼", OPTIONS);
        hears(li, "椅子换不换");
        sends(TOPICS, "", "title=花廊装充电桩", "place=5号楼", "options=赞成\n反对");
        hears(li, "花廊装充电桩");

        String last = "";
        for (String message : messages.split("/", -1)) {
            last = li.says(message);
        }

        assertThat(last).contains("椅子换不换", reply);
        assertThat(program.rows("select 1 from ticket")).isEmpty();
        assertThat(page("/inbox/residents/" + idOf(li)).text()).doesNotContain("木头的好", "对吗", "您选的是");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            花廊那个我是赞成的       | 花廊装充电桩
            充电桩挺好，位置不换就行 | 花廊装充电桩
            我是赞成的               | 遛狗要牵绳
            """)
    void theMatterOfAPollCountsMoreThanAnOption(String words, String poll) throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        sends(TOPICS, "", "title=椅子换不换", "place=5号楼", OPTIONS);
        hears(li, "椅子换不换");
        for (String title : List.of("花廊装充电桩", "遛狗要牵绳")) {
            sends(TOPICS, "", "title=" + title, "place=5号楼", "options=赞成\n反对");
            hears(li, title);
        }

        li.says(words);

        assertThat(program.rows(
                        "select title from topic_entry e join topic t on t.id = topic_id where e.kind = 'feedback'"))
                .extracting(row -> row.get("title"))
                .containsExactly(poll);
    }

    @Test
    void aPaperBallotDoesNotShowTheVoteThatItReplaces() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        String topic = sends(TOPICS, "", "title=椅子换不换", "place=5号楼", "audience=HOMES", OPTIONS);
        hears(li, "椅子换不换");
        assertThat(li.says("1，因为冬天不凉")).contains("截止以后");

        String refused = tries(topic, "/poll/paper", "place=5号楼1单元", "room=101", "option=2");
        sends(refused.replaceFirst("#.*", ""), "/poll/paper", "place=5号楼1单元", "room=101", "option=2", "replace=on");

        assertThat(page(topic).text()).contains("收到 1 票").doesNotContain("冬天不凉");
        assertThat(taps(li, "椅子换不换", "不换")).contains("原来那一票不变");
        li.says("换地址");
        li.says("5号楼1单元601");
        taps(li, "椅子换不换", "不换");
        assertThat(publicText(topic)).contains("收到 2 票").doesNotContain("冬天不凉");
        sends(topic, "/poll/count", "close=true");
        assertThat(page(topic).text()).contains("冬天不凉");
    }

    @Test
    void aGuessedVoteCountsOnceItIsConfirmed() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        String topic = meeting(OPTIONS);
        hears(li, "想听您的意见");

        assertThat(li.says("木头的好，铁的冬天没法坐")).contains("“换成木椅”，对吗");
        assertThat(publicText(topic)).contains("收到 0 票").doesNotContain("冬天");
        assertThat(li.says("对对对")).contains("您选的是：换成木椅");
        assertThat(publicText(topic)).contains("收到 1 票").doesNotContain("冬天");
        assertThat(page("/inbox/residents/" + idOf(li)).text()).doesNotContain("木头的好", "对吗");
        assertThat(li.says("椅子那个我想了想改成3")).contains("“不换”，对吗");
        assertThat(li.says("楼道铁门关不上了")).contains("编号");
        sends(topic, "/poll/count", "close=true");
        assertThat(publicText(topic)).contains("冬天没法坐");
    }

    @Test
    void theChairIsAskedBeforeAPollEnds() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        meeting(OPTIONS);
        hears(li, "想听您的意见");
        stewardChen.says("开会");
        assertThat(li.says("我还没到呢路上等我一会儿")).contains("我到了");
        assertThat(stewardChen.says("到会的有张阿姨和王和平")).contains("2 位");
        stewardChen.says("决定换六张木椅，物业负责，一周内");

        assertThat(stewardChen.says("散会")).contains("提前截止");
        assertThat(stewardChen.says("2")).contains("投票照旧");
        assertThat(li.says("1")).contains("您选的是");
        stewardChen.says("开会");
        stewardChen.says("散会");
        assertThat(stewardChen.says("1")).contains("都派了单");
    }

    @Test
    void theDecisionIsToldDaysLater() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        String due = ChineseDates.format(today().plusWeeks(3));
        sends(meeting("description="), "/decision", "actionItem0=换六张木椅", "due0=" + today().plusWeeks(3));
        hears(li, "议定了");

        for (String question : List.of("会上最后咋定的", "椅子啥时候能换上", "会上最后咋定的")) {
            assertThat(li.says(question)).contains("换六张木椅", due);
            clock.goOn(Duration.ofDays(2));
        }
    }

    @Test
    void aPartysWordsReachTheMediatorUnlabelled() throws Exception {
        String topic = sends(TOPICS, "/closed", "title=漏水赔偿", "parties=李女士\n周先生");
        sends(topic, "/terms", "terms=周先生一周内赔2000元");
        List<TestResident> parties = page(topic).select("#parties code").eachText().stream()
                .map(OwnWordsIT::joining)
                .toList();
        TestResident li = parties.get(0);

        li.says("我一个人住，有点怕他");
        hears(convenor, "有新情况");
        assertThat(li.says("行吧，就这么着")).contains("不算您确认", "“同意”");
        assertThat(page(topic).text()).contains("李女士 我一个人住，有点怕他", "李女士 行吧，就这么着");
        li.says("同意");
        assertThat(li.says("啥时候给钱")).contains("确认还算数");
        assertThat(li.says("我反悔了，刚才的不算")).contains("不算您确认");
        assertThat(parties.get(1).says("同意")).contains("等各方都确认");
        li.says("同意");
        hears(li, "各方都确认了");
        clock.goOn(Duration.ofDays(9));

        assertThat(li.says("他钱还没给我呢")).contains("主持");
        assertThat(page(topic).text()).contains("他钱还没给我呢");
        assertThat(page("/inbox/residents/" + idOf(li)).text()).doesNotContain("怕他", "还没给", "2000");
        li.says("谢谢");
        assertThat(li.says("我提议他再赔两百")).contains("主持");
        assertThat(li.says("我家在2号楼2单元301，马桶堵了")).contains("编号");
    }

    @Test
    void anAnswerAboutSharingIsNeitherLostNorGuessed() throws Exception {
        String topic = sends(TOPICS, "/closed", "title=漏水赔偿", "parties=李女士\n周先生");
        TestResident li = TestResident.of(program);
        li.says(page(topic).selectFirst("#parties code").text());
        li.says("我最少要1500");
        assertThat(li.says("这句就算了，别给看，省得又吵")).contains("还没有给对方看");
        assertThat(li.says("好的")).doesNotContain("1500");
        li.says("我要他赔2000");

        assertThat(li.says("行，给他们看吧")).contains("还没有给对方看", "赔2000");
        assertThat(li.says("1")).contains("各方的方案", "2000").doesNotContain("1500");
    }

    @Test
    void aReporterSpeaksOfTheMeetingAndNotOfTheTicket() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        assertThat(li.says("5号楼前面的长椅坏了")).contains("编号");
        meeting("description=");
        hears(li, "请您来商量");
        li.says("晚上的会我参加");

        assertThat(li.says("对，我去")).contains("算上您了");
        assertThat(li.says("哎呀家里来客人了，晚上我就不过去了")).contains("不来开会").doesNotContain("编号");
    }

    @Test
    void aRatingCanBeCorrected() throws Exception {
        TestResident li = livingAt("5号楼1单元101");
        String topic = meeting("description=");
        hears(li, "请您来商量");
        sends(topic, "/decision", "rule=椅子每周擦一次");
        hears(li, "议定了");
        sends(topic, "/result", "result=已经擦了");
        hears(li, "有结果了");
        li.says("4");

        assertThat(li.says("刚才按错了，我想打5分")).contains("您打几分");
        assertThat(li.says("5")).contains("5 分，记下了");
    }

    @Test
    void aLateConsentIsAskedForAgain() throws Exception {
        String topic = sends(TOPICS, "/closed", "title=漏水赔偿", "parties=李女士\n周先生");
        TestResident li = TestResident.of(program);
        li.says(page(topic).selectFirst("#parties code").text());
        li.says("我要他赔2000");
        sends(topic, "/meeting", "meetingAt=" + today() + "T19:00", "venue=调解室");
        hears(li, "调解室");

        assertThat(li.says("给对方看")).contains("还没有给对方看", "赔2000");
        assertThat(li.says("给对方看")).contains("各方的方案");
        assertThat(li.says("现在谈到哪一步了")).contains("赔2000");
    }

    private static TestResident joining(String code) {
        TestResident party = TestResident.of(program);
        assertThat(party.says(code)).contains("一字一句");
        return party;
    }

    @Test
    void noReadingVotesDeclinesOrPublishes() throws Exception {
        String topic = meeting(OPTIONS);
        AtomicInteger room = new AtomicInteger(101);

        int readings = program.bean(ForcedModel.class)
                .inEachReading(() -> invited(topic, room.getAndIncrement()), each -> each.says("我老伴说，换成木椅"));

        assertThat(readings).isGreaterThan(20);
        assertThat(publicText(topic)).contains("收到 0 票", readings + " 位说要来").doesNotContain("老伴");
    }

    private static TestResident invited(String topic, int room) {
        TestResident resident = livingAt("5号楼1单元" + room);
        resident.says("我来开会");
        assertThat(resident.says("议题 " + found(topic, "(\\d+)"))).contains("想听您的意见");
        return resident;
    }

    @Test
    void noReadingConfirmsOrRefusesTerms() throws Exception {
        String topic = sends(TOPICS, "/closed", "title=漏水赔偿", "parties=李女士\n周先生");
        sends(topic, "/terms", "terms=周先生一周内赔2000元");
        long id = Long.parseLong(found(topic, "(\\d+)"));

        int readings =
                program.bean(ForcedModel.class).inEachReading(() -> newParty(id), each -> each.says("他就会说一句，同意"));

        assertThat(readings).isGreaterThan(20);
        assertThat(program.rows("select 1 from topic_participant where confirmed"))
                .isEmpty();
        assertThat(program.value("select decision from topic where id = " + id)).isEqualTo("周先生一周内赔2000元");
        assertThat(program.rows("select distinct content from topic_entry where kind <> 'terms'"))
                .map(row -> row.get("content"))
                .isEqualTo(List.of("他就会说一句，同意"));
    }

    private static TestResident newParty(long topic) {
        Long party = program.bean(NegotiationService.class)
                .invite(topic, Participant.Role.PARTY, "邻居")
                .block();
        return joining(program.value("select code from topic_participant where id = " + party)
                .toString());
    }
}
