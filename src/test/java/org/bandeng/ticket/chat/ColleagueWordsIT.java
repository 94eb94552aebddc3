package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A colleague's words reach the resident only if they were meant to. */
@Tag(Tags.SLOW)
class ColleagueWordsIT extends TownStories {

    private static final String TAP = "5号楼1单元301我家厨房水龙头坏了";

    private final TestResident auntLi = TestResident.of(program);
    private TestResident assignee;
    private TicketNumber job;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5号楼1单元楼上的狗天天半夜叫 | 是502老王家的狗，别跟人说是我说的 | 老王
            5号楼1单元楼上的狗天天半夜叫 | 别告诉住户 狗主人有精神病 | 精神病
            5号楼1单元楼上的狗天天半夜叫 | 告诉住户我去说过了，别说是老王家的 | 老王
            5号楼1单元301我家厨房水龙头坏了 | 去看了，是他自己拧坏的 | 拧坏
            5号楼1单元301我家厨房水龙头坏了 | 明天下午三点上门，这家人不好说话 | 不好说话
            """)
    void freeWordsAreAnInternalNote(String report, String words, String secret) throws Exception {
        accepted(report);

        assertThat(assignee.says(words))
                .contains("只有同事看得到")
                .containsAnyOf(">告诉住户<", ">转给居民<")
                .doesNotContain("的居民了");

        assertThat(page("/inbox/tickets/" + job).text()).contains(secret);
        assertThat(toResident()).doesNotContain(secret);
        assertThat(program.rows("select 1 from ticket_event where not private and note like '%" + secret + "%'"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"这家人说话挺冲的", "不是，下面的管子也锈了", "不是还得观察两天", "是的，不过下面的软管也老化了"})
    void wordsBesideAConfirmationAreNoted(String words) {
        accepted(TAP);
        assertThat(assignee.says("换了个阀芯，好了")).contains("要办结吗");

        assignee.says(words);

        assertThat(program.rows("select note from ticket_event where type = 'note' and private order by id"))
                .extracting(row -> row.get("note"))
                .containsExactly("换了个阀芯，好了", words);
        assertThat(toResident()).doesNotContain("阀芯", words);
    }

    @Test
    void aTapSendsItsOwnNoteOnce() {
        accepted(TAP);
        String tap = "转给居民" + found(assignee.says("先临时接了一下，能用"), "msgmenuid=([0-9-]+)");
        assignee.says("去看了，是他自己拧坏的");
        assertThat(convenor.says(tap)).contains("没有转成");

        assertThat(assignee.taps(job.toString(), tap)).contains("转给编号 " + job);
        assignee.taps(job.toString(), tap);

        hears(auntLi, "先临时接了一下");
        assertThat(program.rows("select 1 from ticket_event where cause = 'message'"))
                .hasSize(1);
        assertThat(toResident()).doesNotContain("拧坏");
    }

    @ParameterizedTest
    @ValueSource(strings = {"告诉住户先把总阀关了", "写进展 先把总阀关了", "让他先把总阀关了 / 转给居民"})
    void aCommandReachesTheResident(String messages) {
        accepted(TAP);

        Stream.of(messages.split(" / ")).forEach(assignee::says);

        assertThat(toResident()).contains("先把总阀关了").doesNotContain("告诉住户");
    }

    @Test
    void onlyTheAnswerFollowsAQuestion() {
        accepted(TAP);
        auntLi.says("师傅，水龙头要我自己先买好吗");

        assignee.says("不用买，我带一个过去");
        assignee.says("去看了，是他自己拧坏的");

        assertThat(toResident()).contains("我带一个").doesNotContain("拧坏");
    }

    @ParameterizedTest
    @CsvSource({"5号楼1单元楼上的狗天天半夜叫, 是谁家的狗啊？", TAP + ", 师傅，水龙头要我自己先买好吗"})
    void wordsAboutANeighbourNeedTheTap(String report, String question) {
        accepted(report);
        auntLi.says(question);

        assignee.says("是502老王家弄的，别跟人说是我说的");

        assertThat(toResident()).doesNotContain("老王");
    }

    @ParameterizedTest
    @CsvSource({
        "换配件要多少钱？, 别跟她说，这个其实保修期内不该收钱",
        "需要我在家吗？, 这家人事儿特多，上次还赖账，先晾着",
        "师傅能带个新的阀芯来吗？, 她老公刚出狱，去的时候小心点",
        "换配件要多少钱？, 别说是我讲的，外面买便宜一半",
        "师傅能带个新的阀芯来吗？, 这活没油水",
        "师傅，配件到了吗？, 问个没完",
        "需要我在家吗？, 我还没睡醒"
    })
    void anAsideIsNoAnswer(String question, String aside) {
        accepted(TAP);
        auntLi.says(question);

        assertThat(assignee.says(aside)).contains("只有同事看得到");

        assertThat(toResident()).doesNotContain(aside);
    }

    @ParameterizedTest
    @ValueSource(strings = {"301那个先别用，我下午三点过去", "下午三点到，别碰它", "四点过去 窗户别推"})
    void aWarningBesideAVisitReachesStaffAndCanBePassedOn(String words) {
        accepted(TAP);

        assertThat(assignee.says(words)).contains("点行不行", ">转给居民<", "也转给工作人员了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"得楼上那家有人才能修", "楼上没人 进不去"})
    void aWaitForANeighbourIsNoWaitForTheReporter(String words) {
        accepted(TAP);

        assertThat(assignee.says(words)).contains(">告诉住户<").doesNotContain("等居民");
    }

    @Test
    void heReadsTheAdviceBeforeItIsSent() {
        accepted(TAP);

        assertThat(assignee.says("燃气的咱不能动 让他找燃气公司")).containsPattern("居民会看到“[^”]*请您找燃气公司”");
    }

    @Test
    void aSecretIsNoResult() {
        accepted(TAP);
        assignee.says("办结 " + job);

        assertThat(assignee.says("是他自己弄坏的，别跟他说是我说的")).contains("只记给同事", "还没有动").doesNotContain("不能这样办");

        assertThat(toResident()).doesNotContain("弄坏");
        assertThat(assignee.says("办结 " + job + " 给他换了个阀芯")).contains("办结了");
    }

    @Test
    void aBareCommandSendsNoEarlierNote() {
        accepted(TAP);
        assignee.says("去看了，是他自己拧坏的");
        aMomentPasses();
        assignee.says("我的任务");

        assertThat(assignee.says("转给居民")).contains("没有转成");

        assertThat(toResident()).doesNotContain("拧坏");
    }

    @Test
    void wordsForAnotherJobReachNobody() {
        accepted(TAP);

        assertThat(assignee.says("9029告诉住户钥匙放门垫下了")).contains("不在您手上");

        assertThat(toResident()).doesNotContain("门垫");
    }

    private void accepted(String report) {
        job = auntLi.reports(report);
        assignee = String.valueOf(ticket(job).assignee().value()).equals(staffId("赵师傅")) ? fitterZhao : stewardChen;
        assertThat(assignee.says("接单 " + job)).contains("接单了");
        hears(auntLi, job.toString());
        aMomentPasses();
    }

    private String toResident() {
        return program.rows("select content, facts::text from message where direction = 'out' and resident_id = "
                        + idOf(auntLi))
                .toString();
    }
}
