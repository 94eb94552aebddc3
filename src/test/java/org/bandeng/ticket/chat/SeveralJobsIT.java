package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A repairer with several jobs sends photos and words, and each reaches the job that it is about. */
@Tag(Tags.SLOW)
class SeveralJobsIT extends TownStories {

    private static final String TAP = "5号楼1单元301我家厨房水龙头坏了";
    private static final String LAMP = "7号楼1单元5楼声控灯不亮";

    @Test
    void photosLeaveTheClosingQuestionOpen() {
        TicketNumber lamp = accepted(LAMP);
        TicketNumber tap = accepted(TAP);
        assertThat(fitterZhao.says("7号楼的换好了")).contains("要办结吗");

        for (String photo : List.of("first", "second", "third")) {
            assertThat(fitterZhao.sendsPicture(photo)).contains("照片记到编号 " + lamp, "要办结吗");
        }
        fitterZhao.says("是");

        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.RESOLVED);
        assertThat(photosOf(lamp)).isEqualTo(3);
        assertThat(photosOf(tap)).isZero();
        assertThat(notesOf(lamp)).containsExactly("7号楼的换好了");
    }

    @Test
    void aQuestionAboutTwoJobsOutlastsAPhoto() {
        List<TicketNumber> jobs = List.of(accepted(TAP), accepted("7号楼1单元202我家暖气不热"));
        assertThat(fitterZhao.says("水龙头和暖气都弄好了")).contains("都要办结吗");

        assertThat(fitterZhao.sendsPicture("either")).contains("还没有记上", "都要办结吗");
        fitterZhao.says("是");

        assertThat(jobs).allMatch(job -> ticket(job).status() == TicketStatus.RESOLVED && photosOf(job) == 0);
    }

    @Test
    void aPhotoAcceptsNoOfferThatIsBeingDeclined() {
        TicketNumber tap = TestResident.of(program).reports(TAP);
        hears(fitterZhao, "派给您一单");
        assertThat(fitterZhao.says("我今天请假回老家了 让别人去吧")).contains("要退回吗");

        assertThat(fitterZhao.sendsPicture("a-sick-note")).contains("还没有记上", "要退回吗");

        assertThat(ticket(tap).status()).isEqualTo(TicketStatus.DISPATCHED);
        assertThat(photosOf(tap)).isZero();
        assertThat(fitterZhao.says("是")).contains("退回了");
    }

    @Test
    void aPhotoGoesToTheOnlyOpenJob() {
        closed(accepted(LAMP));
        TicketNumber tap = accepted(TAP);

        assertThat(fitterZhao.sendsPicture("the-tap")).contains("照片记到编号 " + tap);
    }

    @Test
    void onlyAPromptPhotoGoesToTheJobJustClosed() {
        TicketNumber lamp = accepted(LAMP);
        TestResident neighbour = TestResident.of(program);
        accepted(neighbour, TAP);
        closed(lamp);
        neighbour.says("下午家里有人");

        assertThat(fitterZhao.sendsPicture("the-lamp")).contains("照片记到编号 " + lamp);
        clock.goOn(Duration.ofMinutes(15));
        assertThat(fitterZhao.sendsPicture("either")).contains("哪一单");
    }

    @ParameterizedTest
    @CsvSource({"猫屎扫了 拖了一遍, true", "水龙头那家 软管也老化了 下次得换, true", "水龙头那个, false", "第一个, false", "1, false"})
    void wordsBesideAChoiceReachStaff(String words, boolean passedOn) {
        accepted(LAMP);
        TicketNumber tap = accepted(TAP);
        assertThat(fitterZhao.sendsPicture("the-tap")).contains("哪一单");

        String reply = fitterZhao.says(words);
        if (!reply.contains("照片记到")) {
            fitterZhao.says("1");
        }

        assertThat(reply.contains("也转给工作人员了")).as(reply).isEqualTo(passedOn);
        assertThat(photosOf(tap)).isOne();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2号楼1单元3楼楼道灯不亮了     | 4号楼2单元6楼楼道灯坏了         | 问下报灯的那个人 6楼灯是亮的 到底是几楼
            3号楼2单元门口一堆垃圾没人扫  | 5号楼1单元301我家厨房水龙头坏了 | 扫完了
            """)
    void aClosedJobLeavesWordsToTheOpenOne(String first, String second, String words) {
        TicketNumber earlier = closed(accepted(first));
        TicketNumber open = accepted(second);

        assertThat(fitterZhao.says(words)).contains("编号 " + open);

        assertThat(notesOf(earlier)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"7号楼那家人真难缠", "声控灯那家人真难缠"})
    void aClosedJobTakesWordsThatNameIt(String words) {
        TicketNumber lamp = closed(accepted(LAMP));
        accepted(TAP);

        fitterZhao.says(words);

        assertThat(notesOf(lamp)).containsExactly(words);
    }

    @Test
    void anAfterthoughtStaysWithTheJobJustClosed() {
        accepted(LAMP);
        TicketNumber tap = closed(accepted(TAP));

        assertThat(fitterZhao.says("这家人真难缠")).contains("编号 " + tap);

        assertThat(notesOf(tap)).containsExactly("这家人真难缠");
    }

    @Test
    void aMessageThatNamesOneJobIsOneNote() {
        TicketNumber bikes = accepted("9号楼3单元门口电动车乱停 走不了路");
        TicketNumber bay = accepted("地下车库我的车位B12被别人占了");
        closed(bikes);
        String words = "B12那个车查不到车主 外来的 贴了条 让业主先停B15";

        assertThat(fitterZhao.says(words)).containsOnlyOnce(">告诉住户<");

        assertThat(notesOf(bay)).containsExactly(words);
        assertThat(notesOf(bikes)).isEmpty();
    }

    @Test
    void notesOnTwoJobsNeedTheirNumbers() {
        TicketNumber lamp = accepted(LAMP);
        TicketNumber tap = accepted(TAP);

        assertThat(fitterZhao.says("水龙头那家人真难缠，声控灯是小孩砸坏的"))
                .contains("告诉住户&msgmenuid=" + lamp + "-", "告诉住户&msgmenuid=" + tap + "-");
        fitterZhao.says("告诉住户");

        assertThat(fitterZhao.says("转给居民")).contains("没有转成");
        assertThat(program.rows("select 1 from ticket_event where cause = 'message'"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"打电话问了 是202 他自己写错了, true", "不是201 是202, true", "201这家人真难缠, false", "换个新的要150, false", "是楼上301弄的, false"
    })
    void aWrongAddressReachesStaff(String words, boolean passedOn) {
        accepted("4号楼3单元201卫生间水龙头关不严");

        String reply = fitterZhao.says(words);

        assertThat(reply.contains("也转给工作人员了")).as(reply).isEqualTo(passedOn);
    }

    @Test
    void aJobIsClosedWhileItsAddressWaitsForStaff() throws Exception {
        TicketNumber tap = accepted("4号楼3单元201卫生间水龙头关不严");
        fitterZhao.says("打电话问了 是202 他自己写错了");
        assertThat(page("/inbox").text()).contains("他自己写错了");
        assertThat(fitterZhao.says("202的龙头换了阀芯 好了")).contains("要办结吗");

        assertThat(fitterZhao.sendsPicture("the-tap")).contains("照片记到编号 " + tap, "要办结吗");
        fitterZhao.says("是");

        assertThat(ticket(tap).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    @Test
    void theCardEndsAJobThatTheResidentDeclines() {
        TicketNumber tap = accepted("1号楼4单元501马桶底座漏水");
        assertThat(fitterZhao.says("法兰圈坏了 换要80 业主嫌贵不修了 说自己找人")).contains("要按“办不了”结单");
        fitterZhao.says("不是");
        assertThat(fitterZhao.says("他家电话多少")).contains("msgmenucontent=办不了&msgmenuid=" + tap);

        assertThat(fitterZhao.taps(tap.toString(), "办不了")).contains("为什么办不了");

        assertThat(fitterZhao.says("业主嫌贵不修了")).contains("已经跟居民说明了");
        assertThat(ticket(tap).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    private TicketNumber accepted(String report) {
        return accepted(TestResident.of(program), report);
    }

    private TicketNumber accepted(TestResident resident, String report) {
        TicketNumber job = resident.reports(report);
        assertThat(fitterZhao.says("接单 " + job)).contains("接单了");
        aMomentPasses();
        return job;
    }

    private TicketNumber closed(TicketNumber job) {
        if (fitterZhao.says("办结 " + job + " 已经处理好了").contains("请拍一张")) {
            fitterZhao.sendsPicture("proof");
        }
        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
        aMomentPasses();
        return job;
    }

    private int photosOf(TicketNumber job) {
        return program.rows("select 1 from message where direction = 'in' and media_id is not null and ticket_id = "
                        + ticket(job).id().value())
                .size();
    }

    private List<Object> notesOf(TicketNumber job) {
        return program
                .rows("select note from ticket_event where type = 'note' and private and ticket_id = "
                        + ticket(job).id().value())
                .stream()
                .<Object>map(row -> row.get("note"))
                .toList();
    }
}
