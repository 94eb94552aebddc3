package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;

/** A report whose writer never answers becomes a ticket, or stays in the queue. */
@Tag(Tags.SLOW)
class SilentResidentsIT extends TownStories {

    private static final Duration HALF_AN_HOUR = Duration.ofMinutes(31);

    private final TestResident auntLi = TestResident.of(program);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我家暖气三天不热了 | 0 | 1
            我家暖气三天不热了 | 14 | 1
            转人工 / 楼道灯坏了 | 0 | 1
            楼道灯坏了，另外垃圾桶满了没人收 | 0 | 2
            """)
    void silenceRegistersTheReport(String messages, int hoursAfterMorning, long tickets) {
        clock.goOn(Duration.ofHours(hoursAfterMorning));
        Stream.of(messages.split(" / ")).forEach(auntLi::says);
        assertThat(tickets()).isZero();

        silence(HALF_AN_HOUR);

        assertThat(tickets()).isEqualTo(tickets);
        assertThat(weChat.awaitPush(auntLi.openId(), "编号").toString()).doesNotContain("还差一点");
    }

    @Test
    void aLateAnswerStillGivesThePlace() {
        auntLi.says("我家暖气三天不热了");
        silence(HALF_AN_HOUR);
        weChat.awaitPush(auntLi.openId(), "还差具体地点");
        aMomentPasses();
        clock.goOn(Duration.ofHours(9));

        String reply = auntLi.says("5号楼1单元301");

        assertThat(tickets()).as(reply).isOne();
        assertThat(program.value("select place_text from ticket"))
                .as(reply)
                .asString()
                .contains("5号楼1单元301");
    }

    @ParameterizedTest
    @CsvSource({"那个东西又响了, true", "东西又坏了, true", "怎么报修, false", "居住证办理, false"})
    void aStandardAnswerHidesNoFault(String words, boolean row) throws Exception {
        assertThat(auntLi.says(words)).contains("依据");

        assertThat(page("/inbox").text().contains(words)).isEqualTo(row);
    }

    @Test
    void whoeverGaveUpGetsNoTicket() throws Exception {
        auntLi.says("楼道灯坏了");
        auntLi.says("算了不弄了");

        // The bot has only guessed it, so a person looks.
        assertThat(queueAfterAWeek()).contains("等待人工", "楼道灯");
        assertThat(tickets()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"我想反映个问题", "停车的事你们管不管", "你们都是一群废物", "垃圾物业"})
    void whatMayBeAReportStaysInTheQueue(String words) throws Exception {
        auntLi.says(words);

        assertThat(queueAfterAWeek()).contains("等待人工", words);
        assertThat(tickets()).isZero();
    }

    @Test
    void aSecondInsultGoesToAPerson() throws Exception {
        auntLi.says("你们都是一群废物");

        assertThat(auntLi.says("一群吃干饭的")).contains("转给工作人员");
        assertThat(queueAfterAWeek()).contains("等待人工", "一群废物");
        assertThat(tickets()).isZero();
    }

    @Test
    void anotherTicketEndsNoUnreadWords() throws Exception {
        TicketNumber lamp = auntLi.reports("3号楼2单元楼道灯坏了");
        clock.goOn(Duration.ofDays(3));
        auntLi.says("我想反映个问题");
        queueAfterAWeek();

        program.pauseJobs();
        wangFang.does(TicketAction.ACCEPT, lamp, "");
        assertThat(wangFang.resolves(lamp, "换了灯泡")).isTrue();

        assertThat(page("/inbox").select("#rows").text()).contains("等待人工", "我想反映个问题");
    }

    @Test
    void aReportThatRedisLostStaysInTheQueue() throws Exception {
        auntLi.says("我家暖气三天不热了");
        program.bean(ReactiveStringRedisTemplate.class)
                .delete("bandeng:{" + auntLi.openId() + "}:state")
                .block();

        assertThat(queueAfterAWeek()).contains("等待人工", "暖气三天不热");
    }

    private String queueAfterAWeek() throws Exception {
        Stream.of(HALF_AN_HOUR, Duration.ofDays(1), Duration.ofDays(6)).forEach(SilentResidentsIT::silence);
        auntLi.says("你好");
        return page("/inbox").select("#rows").text();
    }

    private static long tickets() {
        return (Long) program.value("select count(*) from ticket");
    }

    private static void silence(Duration time) {
        program.pauseJobs();
        clock.goOn(time);
        program.bean(ReminderJob.class).remind().block();
        program.resumeJobs();
    }
}
