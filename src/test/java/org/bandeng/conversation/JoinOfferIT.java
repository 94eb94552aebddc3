package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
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

/** The offer to join a neighbour's ticket never keeps a report from being registered. */
@Tag(Tags.SLOW)
class JoinOfferIT extends TownStories {

    private static final String LAMP = "3号楼2单元楼道灯坏了";
    private static final String LETTER = "3号楼2单元的楼道灯坏了快一个星期了，晚上上下楼只能用手机照着走，麻烦尽快派人来换一下灯泡";

    private final TestResident neighbour = TestResident.of(program);
    private final TestResident auntLi = TestResident.of(program);

    @ParameterizedTest
    @ValueSource(ints = {0, 14})
    void silenceRegistersTheReportAndKeepsTheOffer(int hoursAfterMorning) {
        clock.goOn(Duration.ofHours(hoursAfterMorning));
        TicketNumber first = neighbour.reports(LAMP);
        assertThat(auntLi.says("3号楼2单元楼道灯不亮")).contains("已经报过了");

        program.pauseJobs();
        clock.goOn(Duration.ofMinutes(31));
        program.bean(ReminderJob.class).remind().block();
        program.resumeJobs();

        assertThat(openTickets()).isEqualTo(2);
        assertThat(weChat.awaitPush(auntLi.openId(), "登记好了").toString()).contains("一起关注");
        assertThat(auntLi.says("一起关注")).contains("并进了编号 " + first);
    }

    @ParameterizedTest
    @CsvSource({
        LAMP + "," + LETTER,
        "小区停水了,整个小区都停水了",
        "11栋2单元电梯按钮坏了,你好，我是11栋2单元的住户，我们单元的电梯按钮从前天开始就坏了，家里老人腿脚不方便，每天买菜都得爬楼梯，希望尽快安排人来修"
    })
    void aLongReportOrOneForTheEstateIsRegisteredAtOnce(String earlier, String report) {
        neighbour.reports(earlier);

        assertThat(auntLi.says(report)).contains("登记好了", "一起关注").doesNotContain("已经报过了");
        assertThat(openTickets()).isEqualTo(2);
    }

    @Test
    void whoeverJoinsBringsTheirWordsAndHearsOfTheResult() throws Exception {
        TicketNumber first = neighbour.reports(LAMP);
        auntLi.says(LETTER);

        assertThat(auntLi.says("一起关注")).contains("并进了编号 " + first);

        assertThat(openTickets()).isOne();
        assertThat(page("/inbox/tickets/" + first).text()).contains("只能用手机照着走");
        wangFang.does(TicketAction.ACCEPT, first, "");
        assertThat(wangFang.resolves(first, "换了灯泡")).isTrue();
        assertThat(weChat.awaitPush(auntLi.openId(), "换了灯泡")).isNotNull();
    }

    @Test
    void aMatterForTodayRaisesTheNeighboursTicket() {
        neighbour.reports(LAMP);
        auntLi.says(LETTER);
        auntLi.says("今天就要");

        auntLi.says("一起关注");

        assertThat(program.value("select priority from ticket where open")).isEqualTo("today");
    }

    @Test
    void theReportStaysIfTheNeighboursTicketHasEnded() {
        TicketNumber first = neighbour.reports(LAMP);
        TicketNumber own = TestResident.numberIn(auntLi.says(LETTER));
        wangFang.does(TicketAction.ACCEPT, first, "");
        assertThat(wangFang.resolves(first, "换了灯泡")).isTrue();

        assertThat(auntLi.says("一起关注")).contains("编号 " + own + " 还是单独给您办");
        assertThat(openTickets()).isOne();
    }

    @Test
    void aReportThatSheKeptApartStaysApart() {
        neighbour.reports(LAMP);
        auntLi.reports("3号楼2单元楼道灯不亮");
        clock.goOn(Duration.ofMinutes(1));
        auntLi.reports("另外5号楼1单元门口垃圾没人收");

        auntLi.says("一起关注");

        assertThat(openTickets()).isEqualTo(3);
    }

    @Test
    void theOfferHoldsBesideASecondReport() {
        TicketNumber first = neighbour.reports("小区停水了");
        assertThat(auntLi.says("整个小区都停水了，另外5号楼1单元楼道灯坏了")).contains("一起关注");

        assertThat(auntLi.taps("0", "一起关注")).contains("并进了编号 " + first);
        assertThat(openTickets()).isEqualTo(2);
    }

    @Test
    void aJobThatIsUnderWayGoesOn() {
        neighbour.reports(LAMP);
        wangFang.does(TicketAction.ACCEPT, TestResident.numberIn(auntLi.says(LETTER)), "");

        assertThat(auntLi.says("一起关注")).contains("还是单独给您办");
        assertThat(openTickets()).isEqualTo(2);
    }

    @Test
    void aTapCannotMergeSomebodyElsesTicket() {
        neighbour.reports(LAMP);
        TicketNumber own = TestResident.numberIn(auntLi.says(LETTER));

        TestResident.of(program).taps(own.toString(), "一起关注");
        assertThat(openTickets()).isEqualTo(2);

        auntLi.taps(own.toString(), "一起关注");
        assertThat(openTickets()).isOne();
    }

    @Test
    void theSameWordsStillAnswerTheQuestion() {
        TicketNumber first = neighbour.reports(LAMP);
        auntLi.says("3号楼2单元楼道灯不亮");

        assertThat(auntLi.says("一起关注")).contains("编号 " + first);
        assertThat(program.value("select count(*) from ticket")).isEqualTo(1L);
    }

    @Test
    void theOfferIsMadeInEnglishToo() {
        TicketNumber first = neighbour.reports(LAMP);

        String receipt = auntLi.says("The stairwell light in building 3 unit 2 has been broken for almost a week now, "
                + "and we have to use our phones to see the steps every evening");

        assertThat(receipt).contains("write \"join\"").doesNotContainPattern("\\p{IsHan}");
        assertThat(auntLi.says("join")).contains("part of ticket " + first);
    }

    private static long openTickets() {
        return (Long) program.value("select count(*) from ticket where open");
    }
}
