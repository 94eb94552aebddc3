package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.bandeng.community.DirectoryCache;
import org.bandeng.community.StaffId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.Resolution;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stored rating is one that its resident has given and meant. */
@Tag(Tags.SLOW)
class SurveyAnswersIT extends TownStories {

    private static final String LAMP = "3号楼2单元楼道灯坏了";

    private final TestResident auntLi = TestResident.of(program);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5/满意                               | 5 | CLOSED     | 您的话都记下了
            5/👍                                 | 5 | CLOSED     | 5 分
            5/没有/挺满意的                      | 5 | CLOSED     | 记到
            5/不满意                             | 5 | CLOSED     | 转给工作人员
            1/我以为周一最晚能修好               | 1 | DISPATCHED | 记
            1/按错了，我要找人工                 |   | RESOLVED   | 工作人员
            5/改成满意                           | 4 | CLOSED     | 4 分
            2/还行吧                             | 2 | DISPATCHED | 记下了
            1/按错了 我以为1是最好               |   | RESOLVED   | 打个分
            1/按错了 我以为1是最好/5             | 5 | CLOSED     | 5 分
            1/没有/我以为一分是最高的            |   | RESOLVED   | 打个分
            1/按错了/我以为1分是最高的           |   | RESOLVED   | 打个分
            1/按错了/我以为1是最好               |   | RESOLVED   | 打个分
            1/按错了/我以为1是最好/5             | 5 | CLOSED     | 5 分
            5/按错了/我以为5分是最差的           |   | CLOSED     | 打个分
            1/按错了/我以为1是最好 给4分         | 4 | CLOSED     | 4 分
            我以为1是最好                        |   | RESOLVED   | 打个分
            查进度/1/按错了 我以为1是最好        |   | RESOLVED   | 打个分
            查进度/1/1                           | 1 | DISPATCHED | 重新打开
            1/按错了，我没有不满意               |   | RESOLVED   | 打个分
            1/按错了 不知道1是不满意             |   | RESOLVED   | 打个分
            1/我以为1是最好，不是不满意          |   | RESOLVED   | 打个分
            1/我以为1是很好                      |   | RESOLVED   | 打个分
            1/我以为1是非常好                    |   | RESOLVED   | 打个分
            2/按错了，我就是不满意               | 2 | DISPATCHED | 重新打开
            1/不知道周一是不是有人来             | 1 | DISPATCHED | 工作人员
            1/搞反了，我是满意的                 |   | RESOLVED   | 打个分
            1/sorry, I thought 1 was the best    |   | RESOLVED   | 5
            1/oops wrong button                  |   | RESOLVED   | 5
            5/按错了，不想给5分                  |   | CLOSED     | 打个分
            1/点错了/2                           | 2 | DISPATCHED | 重新打开
            5/手滑了/1                           | 1 | DISPATCHED | 重新打开
            1/哎呀搞错了 我以为1分是最好 给5分   | 5 | CLOSED     | 5 分
            1/我以为修好了 结果又坏了            | 1 | DISPATCHED | 记下了
            1/搞错了，修的是隔壁单元的灯         | 1 | DISPATCHED | 记下了
            没修好                               |   | DISPATCHED | 重新打开
            还没修好。                           |   | DISPATCHED | 重新打开
            """)
    void answersToASurvey(String messages, Integer score, TicketStatus status, String lastReply) {
        TicketNumber number = repaired();
        StaffId repairer = ticket(number).assignee();

        String reply = "";
        for (String message : messages.split("/", -1)) {
            aMomentPasses();
            reply = auntLi.says(message);
        }

        assertThat(reply).contains(lastReply);
        assertThat(program.rows("select score::int from survey").get(0).get("score"))
                .isEqualTo(score);
        assertThat(ticket(number).status()).isEqualTo(status);
        assertThat(ticket(number).level()).isEqualTo(status.isOpen() ? Level.COMMUNITY : Level.COMPOUND);
        assertThat(ticket(number).assignee()).isEqualTo(repairer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 按错了，麻烦师傅把梯子拿走 | 1
            5 | 按错了，麻烦师傅把梯子拿走 | 1
            1 | 按错了 我以为1分是最高的   | 0
            """)
    void theTicketKeepsWhatIsSaidBesideASlip(String rating, String words, int kept) {
        repaired();
        auntLi.says(rating);
        aMomentPasses();

        auntLi.says(words);

        assertThat(program.rows("select note from ticket_event"))
                .filteredOn(row -> words.equals(row.get("note")))
                .hasSize(kept);
        assertThat(program.rows("select 1 from survey where score is not null")).isEmpty();
    }

    @Test
    void aMisreadScaleLeavesTheRatingOfAnEarlierTicket() {
        repaired();
        auntLi.says("4");
        auntLi.says("没有");
        TicketNumber second = auntLi.reports("6号楼1单元楼道灯坏了");
        resolves(second);
        await().until(() -> program.rows("select 1 from message where starts_with(choices, 'rate:')")
                        .size()
                == 2);

        for (String message : List.of("1", "按错了", "我以为1分是最高的")) {
            aMomentPasses();
            auntLi.says(message);
        }

        assertThat(program.rows("select score::int from survey order by ticket_id"))
                .extracting(row -> row.get("score"))
                .containsExactly(4, null);
        assertThat(ticket(second).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    @Test
    void aFixIsUnconfirmedWhileItsOnlyRatingIsTakenBack() {
        TicketNumber number = repaired();
        auntLi.says("5");
        aMomentPasses();

        auntLi.says("按错了");
        assertThat(ticket(number).outcome()).isEqualTo(Resolution.UNCONFIRMED);

        aMomentPasses();
        auntLi.says("4");
        assertThat(ticket(number).outcome()).isEqualTo(Resolution.FIXED);
    }

    @Test
    void theRepairerOfAnUndoneReopeningIsNotAskedToRate() {
        repaired();
        auntLi.says("1");
        hears(fitterZhao, "重新办");
        aMomentPasses();

        auntLi.says("按错了");

        hears(fitterZhao, "已办结，您不用办了");
    }

    @Test
    void aReturnedJobGetsNoMoreTimeThanTheFirst() {
        TicketNumber number = repaired();
        clock.goOn(Duration.ofDays(1));

        auntLi.says("没修好");

        Ticket returned = ticket(number);
        Ticket fresh = ticket(TestResident.of(program).reports("6号楼1单元楼道灯坏了"));
        assertThat(returned.assignee()).isEqualTo(fresh.assignee());
        assertThat(returned.dueAt()).isEqualTo(fresh.dueAt());
        assertThat(returned.assignment().resolveBy())
                .isEqualTo(fresh.assignment().resolveBy());
    }

    @Test
    void aRepairerIsNotAskedAboutHisOwnFind() throws Exception {
        TicketNumber byHimself = wangFang.registersFor(fitterZhao.openId(), "lighting", "3号楼2单元", "楼道灯坏了");
        TicketNumber byTheClerk = wangFang.registersFor(fitterZhao.openId(), "lighting", "6号楼1单元", "楼道灯坏了");

        resolves(byHimself);
        sends("/inbox/tickets/" + byTheClerk, "/resolve", "note=换了灯泡");

        assertThat(List.of(byHimself, byTheClerk))
                .allMatch(number -> ticket(number).status() == TicketStatus.RESOLVED);
        assertThat(program.rows("select 1 from survey")).isEmpty();
        clock.goOn(Duration.ofDays(4));
        await().until(() -> ticket(byHimself).status() == TicketStatus.CLOSED);
        assertThat(ticket(byHimself).outcome()).isEqualTo(Resolution.FIXED);
        assertThat(program.rows("select 1 from message where starts_with(choices, 'rate:')"))
                .isEmpty();
    }

    @Test
    void aClerkWithoutWeChatIsNotAskedAboutHerOwnFind() throws Exception {
        program.rows("update staff set resident_id = null where username = 'admin' returning id");
        program.bean(DirectoryCache.class).changed(DirectoryCache.Part.STAFF).block();
        String find = sends("/inbox/report", "", "words=楼道灯坏了", "category=lighting", "place=3号楼2单元");
        String call = sends("/inbox/report", "", "words=楼道灯坏了", "category=lighting", "place=6号楼1单元", "name=吴女士");

        sends(find, "/resolve", "note=换了灯泡");
        sends(call, "/resolve", "note=换了灯泡");

        assertThat(program.rows("select r.name from survey join resident r on r.id = resident_id"))
                .extracting(row -> row.get("name"))
                .containsExactly("吴女士");
    }

    private TicketNumber repaired() {
        TicketNumber number = auntLi.reports(LAMP);
        resolves(number);
        hears(auntLi, "换了灯泡");
        aMomentPasses();
        return number;
    }

    private static void resolves(TicketNumber number) {
        fitterZhao.says("接单 " + number);
        fitterZhao.says("办结 " + number + " 换了灯泡");
    }
}
