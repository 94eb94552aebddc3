package org.bandeng.visit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a visitor tells besides the finding: a fault in the home, a worry, or that the person is away. */
@Tag(Tags.SLOW)
class VisitNewsIT extends TownStories {

    private static final String VISITS = "/inbox/visits";

    private void theVisitIsDue(String... names) throws Exception {
        for (String name : names) {
            sends(
                    VISITS,
                    "",
                    "name=" + name,
                    "address=5号楼1单元301",
                    "consent=本人当面同意",
                    "steward=" + staffId("陈秀英"),
                    "day=1",
                    "time=09:30");
        }
        clock.becomes(today() + "T09:31");
        List.of(names).forEach(name -> hears(stewardChen, "今天请去看看" + name));
    }

    private static List<String> reports() {
        return program
                .rows("select place_text || ' ' || summary as line from ticket where not urgent and resident_id = "
                        + idOf(stewardChen))
                .stream()
                .map(row -> (String) row.get("line"))
                .toList();
    }

    private static Object status() {
        return program.value("select status from visit order by id desc limit 1");
    }

    @ParameterizedTest
    @CsvSource({
        "去过了，老人家挺好的，就是家里厨房灯坏了,厨房灯坏了",
        "孙奶奶见到了，精神不错，她家马桶堵了,马桶堵了",
        "挺好的，就是卫生间水龙头漏水,水龙头漏水",
        "去过了孙奶奶挺好的就是马桶堵了,马桶堵了",
        "去过了，人挺好的，就是厕所那个灯老是一闪一闪的，想找人修一下,一闪一闪",
        "去过了，老人家挺好的，就是头晕灯也坏了,灯也坏了"
    })
    void aFaultIsReportedAndTheVisitIsGood(String words, String fault) throws Exception {
        theVisitIsDue("孙奶奶");
        assertThat(stewardChen.says(words)).contains("孙奶奶联系上了", "编号");
        assertThat(reports())
                .singleElement()
                .asString()
                .contains("5号楼1单元301", fault)
                .doesNotContain("孙奶奶", "老人");
        assertThat(page(VISITS).select(".alert-danger")).isEmpty();
        hears(convenor, words);
        assertThat(page(VISITS).text()).contains(words);
        assertThat(program.rows("select 1 from resident where home_id is not null and id = " + idOf(stewardChen)))
                .isEmpty();
    }

    @Test
    void aFaultAfterGoodNewsOpensNoVisit() throws Exception {
        theVisitIsDue("孙奶奶");
        stewardChen.says("见到人了");
        assertThat(stewardChen.says("她家厨房灯坏了")).contains("孙奶奶家要修的", "编号");
        assertThat(status()).isEqualTo("seen");
    }

    @Test
    void otherWordsOfTheStewardAlertNobody() throws Exception {
        theVisitIsDue("孙奶奶");
        for (String words : List.of("我下午去", "谢谢", "她挺好的", "好的，我一会儿过去", "3号楼2单元楼道灯坏了")) {
            assertThat(stewardChen.says(words)).as(words).doesNotContain("一起负责的同事");
        }
        assertThat(reports()).singleElement().asString().contains("3号楼2单元");
    }

    @Test
    void wordsAfterAcceptingAJobAreNoWorry() throws Exception {
        theVisitIsDue("孙奶奶");
        stewardChen.says("见到人了");
        stewardChen.says("接单 " + livingAt("5号楼1单元101").reports("5号楼1单元楼上的狗天天半夜叫"));

        assertThat(stewardChen.says("这人天天投诉，有点神经质")).doesNotContain("孙奶奶");

        assertThat(status()).isEqualTo("seen");
    }

    @Test
    void aFallInTheBathroomHasTheAddress() throws Exception {
        theVisitIsDue("孙奶奶");
        stewardChen.says("见到人了，老人在卫生间摔倒了起不来");
        assertThat(program.value("select place_text from ticket where urgent"))
                .asString()
                .contains("5号楼1单元301");
    }

    @ParameterizedTest
    @CsvSource({
        "去过了，老人家有点咳嗽，厨房灯也坏了,1",
        "去过了，老人两天没吃饭，马桶也堵了,1",
        "去过了，厨房灯坏了，老人家不太好,1",
        "见到人了，灯坏了，药要换了,1",
        "去过了，老人家挺好的，厨房灯坏了，她自己修的时候闪了腰,1",
        "见到人了，挺好的，就是制氧机坏了,0",
        "去过了，老人家挺好的，就是腿摔坏了,0",
        "去过了，老人家挺好的，就是眼睛坏了,0",
        "挺好的，就是记性越来越差,0",
        "咳嗽得厉害,0"
    })
    void aWorryReachesTheCoordinatorBesideAnyFault(String words, int faults) throws Exception {
        theVisitIsDue("孙奶奶");
        assertThat(stewardChen.says(words)).contains("转给一起负责的同事");
        hears(convenor, words.substring(words.lastIndexOf('，') + 1));
        assertThat(status()).isEqualTo("call");
        assertThat(reports()).hasSize(faults).noneMatch(report -> report.contains("老人"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"没在家", "人没在家"})
    void notAtHomeIsAFinding(String words) throws Exception {
        theVisitIsDue("孙奶奶");
        assertThat(stewardChen.says(words)).contains("孙奶奶");
        assertThat(status()).isIn("waiting", "call");
    }

    @ParameterizedTest
    @ValueSource(strings = {"去女儿家过年了", "住院了", "回老家了，开春才回来", "孙奶奶住院了", "不在家，邻居说去儿子那儿住了"})
    void wordsAboutAnAbsenceOnlyOfferThePause(String words) throws Exception {
        theVisitIsDue("孙奶奶");
        assertThat(stewardChen.says(words)).contains("回复“暂停看望”");
        assertThat(status()).isNotEqualTo("paused");
        assertThat(stewardChen.says("暂停看望")).contains("孙奶奶的看望暂停了");
        hears(convenor, "孙奶奶的看望暂停了");
        assertThat(page(VISITS).select(".alert-danger")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "邻居说两天没见他了,电话打不通",
        "邻居说两天没见到他了,打了三遍都没接",
        "敲了半天门没人应，灯也没亮,手机一直占线",
        "物业说好几天没见他下楼,没人接",
        "楼下的说老周这几天不对劲,联系不上",
        "门口的牛奶三天没拿,关机了",
        "没人，报纸堆了一摞,拨过去是空号",
        "两天没见人了,电话没打通",
        "隔壁讲好久没听到动静,打不通",
        "门缝里有股怪味,打不通",
        "窗帘一直拉着,打他电话没反应"
    })
    void aWorryLeadsToCallAndAlarm(String worry, String failedCall) throws Exception {
        theVisitIsDue("老周");

        String reply = stewardChen.says(worry);
        assertThat(status()).as(reply).isEqualTo("call");
        hears(convenor, "给本人打电话");

        assertThat(stewardChen.says(failedCall)).contains("请马上上门");
        assertThat(status()).isEqualTo("alarm");
    }

    @ParameterizedTest
    @CsvSource({"true, 响了很久自己挂断了", "true, 提示说对方已欠费", "true, 一直是语音信箱", "false, 给他去了个电话，光响"})
    void anUnclearCallSoonOpensTheEmergency(boolean byCoordinator, String words) throws Exception {
        theVisitIsDue("老周");
        stewardChen.says("邻居说两天没见他了");
        stewardChen.says("门口的报纸也没拿");
        hears(convenor, "报纸也没拿");
        aMomentPasses();

        assertThat((byCoordinator ? convenor : stewardChen).says(words)).contains("打通了吗", "10 分钟");
        clock.goOn(Duration.ofMinutes(11));

        await().until(() -> program.rows("select 1 from ticket where urgent").size() == 1);
        assertThat(program.rows("select 1 from ticket where not urgent")).isEmpty();
    }

    @Test
    void aFurtherWorryLeavesTheHourForTheCall() throws Exception {
        theVisitIsDue("孙奶奶");
        stewardChen.says("她有点咳嗽");

        assertThat(stewardChen.says("她的药也快没了")).contains("转给一起负责的同事");

        assertThat(program.value("select due_at > now() + interval '50 minutes' from job where name = 'visit-silence'"))
                .isEqualTo(true);
    }

    @Test
    void aCallStillToBeMadeKeepsItsHour() throws Exception {
        theVisitIsDue("老周");
        stewardChen.says("邻居说两天没见他了");
        hears(convenor, "给本人打电话");
        aMomentPasses();
        assertThat(convenor.says("在开会，半小时后打电话")).contains("还没打");

        convenor.says("还没打");

        assertThat(program.value("select due_at > now() + interval '50 minutes' from job where name = 'visit-silence'"))
                .isEqualTo(true);
    }

    @Test
    void aDangerThatMayBeElsewhereAsksWhere() throws Exception {
        theVisitIsDue("孙奶奶");

        assertThat(stewardChen.says("倒在地上叫不醒")).startsWith("请马上打 120").contains("编号", "在哪里");
        assertThat(status()).isEqualTo("call");
    }

    @ParameterizedTest
    @ValueSource(strings = {"路灯不亮了", "楼道垃圾没人清", "电梯坏了"})
    void aPlainReportIsNoWorry(String words) throws Exception {
        theVisitIsDue("孙奶奶");

        assertThat(stewardChen.says(words)).doesNotContain("孙奶奶");
    }

    @ParameterizedTest
    @CsvSource({"李奶奶没人应, 2", "李奶奶见到了, 1"})
    void anUnnamedWorryOutlastsAnotherFinding(String finding, int calls) throws Exception {
        theVisitIsDue("孙奶奶", "李奶奶");
        stewardChen.says("邻居说两天没见她了");
        clock.goOn(Duration.ofMinutes(5));
        stewardChen.says(finding);

        clock.goOn(Duration.ofMinutes(6));

        hears(convenor, "还没有人见到孙奶奶");
        assertThat(program.rows("select 1 from visit where status = 'call'")).hasSize(calls);
    }

    @Test
    void anUnnamedWorryOutlastsSilence() throws Exception {
        theVisitIsDue("孙奶奶", "李奶奶");
        assertThat(stewardChen.says("邻居说两天没见她了")).contains("哪一位");

        clock.goOn(Duration.ofMinutes(11));
        hears(convenor, "还没有人见到孙奶奶");
        hears(convenor, "还没有人见到李奶奶");
        clock.goOn(Duration.ofMinutes(61));

        await().until(() -> program.rows("select 1 from ticket where urgent").size() == 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"电话打不通，门口一股煤气味", "2 屋里有煤气味", "屋里冒烟了", "进门看见她倒在地上", "见到人了，她说胸口疼得喘不上气"})
    void aDangerInAResultHasTheAddress(String words) throws Exception {
        theVisitIsDue("孙奶奶");

        String reply = stewardChen.says(words);

        assertThat(program.rows("select 1 from ticket where urgent and place_text like '%5号楼1单元301%'"))
                .as(reply)
                .hasSize(1);
        assertThat(status()).isIn("call", "alarm");
    }

    @Test
    void aPauseEndsByItself() throws Exception {
        theVisitIsDue("孙奶奶");
        for (String unclear : List.of("暂停看望 李奶奶", "暂停看望 李阿姨，孙奶奶说她住院了", "暂停看望先不用，孙奶奶还没找到", "孙奶奶暂停看望先不用")) {
            assertThat(stewardChen.says(unclear)).as(unclear).contains("哪一位");
        }
        assertThat(stewardChen.says("暂停看望 孙奶奶 六个月")).contains("最多停 90 天");
        assertThat(stewardChen.says("孙奶奶暂停看望两周，去女儿家了")).contains("暂停了", "去女儿家了");
        clock.goOn(Duration.ofDays(7));
        await().until(() -> !program.rows("select 1 from job where name = 'visit-weekly' and due_at > now()")
                .isEmpty());
        assertThat(status()).isEqualTo("paused");
        clock.goOn(Duration.ofDays(7));
        await().until(() -> status().equals("asked"));
    }

    @Test
    void aPauseEndsTheAlarmButNotBadNews() throws Exception {
        theVisitIsDue("孙奶奶");
        stewardChen.says("敲门没人应，电话也打不通");
        convenor.says("没打通");
        assertThat(tries(VISITS, "/pause", "until=" + today().plusDays(91))).contains("visit-pause");
        sends(VISITS, "/pause", "until=" + today().plusDays(30));
        assertThat(program.rows("select 1 from ticket where open and urgent")).isEmpty();
        assertThat(page(VISITS).text()).contains("暂停中，" + today().plusDays(30));
        clock.goOn(Duration.ofDays(1));
        stewardChen.says("孙奶奶回来了，在发烧");
        hears(convenor, "在发烧");
        assertThat(page(sends(VISITS, "/resume")).text()).doesNotContain("暂停中");
        sends(VISITS, "/finding", "finding=SEEN");
        sends(VISITS, "/remove");
        assertThat(program.rows("select 1 from message m where m::text like '%孙奶奶%'"))
                .isEmpty();
    }

    @Test
    void resumingAtOnceBringsTheAlarmBack() throws Exception {
        theVisitIsDue("孙奶奶");
        stewardChen.says("敲门没人应，电话也打不通");
        convenor.says("没打通");
        convenor.says("暂停看望");

        convenor.says("恢复看望");

        assertThat(status()).isEqualTo("alarm");
        assertThat(program.rows("select 1 from ticket where open and urgent")).hasSize(1);
    }

    @Test
    void aFaultAfterOneOfTwoVisitsAsksWhose() throws Exception {
        theVisitIsDue("孙奶奶", "李奶奶");
        stewardChen.says("孙奶奶见到了");

        assertThat(stewardChen.says("她挺好的，就是厨房灯坏了")).contains("哪一位");
        assertThat(program.rows("select 1 from visit where status = 'asked'")).hasSize(1);
    }

    @Test
    void laterNewsStayOutOfTheFaultsTicket() throws Exception {
        theVisitIsDue("孙奶奶");
        stewardChen.says("去过了，孙奶奶精神挺好，就是卫生间水龙头滴水");

        stewardChen.says("孙奶奶挺好的，就是卧室灯不亮了");
        stewardChen.says("孙奶奶发烧了");

        hears(convenor, "发烧了");
        assertThat(reports())
                .filteredOn(report -> report.contains("水龙头"))
                .singleElement()
                .asString()
                .doesNotContain("灯", "发烧");
        assertThat(reports()).anyMatch(report -> report.contains("卧室灯"));
        assertThat(program.rows("select 1 from ticket_event where type = 'add' and note like '%发烧%'"))
                .isEmpty();
    }
}
