package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.bandeng.support.Tags;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.price.Quote;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Talk about a price changes no price by accident, and is neither an alarm nor a report. */
@Tag(Tags.SLOW)
class HagglingIT extends JobStories {

    @ParameterizedTest
    @ValueSource(strings = {"120", "110", "119"})
    void anAskedPriceIsNoEmergencyNumber(String price) {
        TicketNumber job = accepted(LOCK);
        tapsLink(fitterZhao, fitterZhao.says("锁芯整个锈死了"), "报价");

        assertThat(fitterZhao.says(price)).contains("报价发给居民了").doesNotContain("马上打");

        assertThat(priceOf(job).quote().amount()).hasToString(price);
        assertThat(program.rows("select 1 from ticket where urgent")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"120", "报价 120", "报价 120 换锁芯"})
    void thePriceForTheResidentRaisesNoAlarm(String words) {
        TicketNumber job = accepted(LOCK);
        auntLi.says("多少钱");
        hears(fitterZhao, "多少钱");
        aMomentPasses();

        fitterZhao.says(words);

        assertThat(priceOf(job).quote().amount()).hasToString("120");
        assertThat(program.rows("select 1 from ticket where urgent")).isEmpty();
    }

    @Test
    void anExplanationReplacesNoQuote() {
        TicketNumber job = quoted(70);
        auntLi.says("25一个怎么就70了？");
        hears(fitterZhao, "怎么就70了");
        aMomentPasses();

        fitterZhao.says("两个插座加20上门费");

        hears(auntLi, "加20上门费");
        assertThat(priceOf(job).quote().amount()).hasToString("70");
    }

    @ParameterizedTest
    @ValueSource(strings = {"两百就两百吧", "好的 快点来"})
    void aLikelyYesGetsTheChoiceAgain(String words) {
        TicketNumber job = quoted(200);

        tapsLink(auntLi, auntLi.says(words), "同意报价");

        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.ACCEPTED);
        assertThat(program.rows("select 1 from ticket")).hasSize(1);
    }

    @Test
    void heHearsThatNoneOfSeveralSumsWasRecorded() {
        TicketNumber job = accepted(LOCK);

        assertThat(tapsLink(fitterZhao, fitterZhao.says("换好了，先给了一百，还差三十"), "修好了"))
                .contains("一共多少");
        fitterZhao.says("一共收了100");
        fitterZhao.says("是");

        assertThat(priceOf(job).paid()).hasToString("100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"刚才说错了，收的是六十不是八十", "不是80 是60", "不是80 / 60", "80写错了 实收60 / 六十"})
    void heCorrectsAPayment(String messages) {
        TicketNumber job = accepted(LOCK);
        tapsLink(fitterZhao, fitterZhao.says("换好了 收了80"), "修好了");

        Stream.of(messages.split(" / ")).forEach(fitterZhao::says);
        assertThat(priceOf(job).paid()).hasToString("80");
        fitterZhao.says("是");

        assertThat(priceOf(job).paid()).hasToString("60");
    }

    @ParameterizedTest
    @ValueSource(strings = {"120", "110", "119", "301"})
    void anEmergencyNumberOrTheRoomIsNoPayment(String number) {
        accepted(LOCK);
        tapsLink(fitterZhao, fitterZhao.says("换好了 收了80"), "修好了");

        assertThat(fitterZhao.says(number)).doesNotContain("一共收了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"100", "130也太贵了吧 100做不做"})
    void herBidReachesHim(String bid) {
        TicketNumber job = quoted(130);

        assertThat(auntLi.says(bid)).contains("转给师傅了", "130 元");

        hears(fitterZhao, "：" + bid);
        assertThat(priceOf(job).quote().isOpen()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"120, 120", "119！, 119", "１１０, 110", "120 120, 120", "119119, 119"})
    void aBareEmergencyNumberIsNoTicketNumber(String words, String call) {
        assertThat(auntLi.says(words)).startsWith("请马上打 " + call);

        assertThat(program.rows("select 1 from ticket where urgent")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"编号120", "查119", "1120", "999"})
    void anotherNumberIsLookedUp(String words) {
        assertThat(auntLi.says(words)).contains("没有找到编号");
    }

    @ParameterizedTest
    @CsvSource({"不是, 0", "是, 1", "120, 1"})
    void duringARepairItGetsTheQuestionAboutDanger(String answer, int alarms) {
        accepted(LOCK);

        assertThat(auntLi.says("120")).contains("有危险请马上打", "有没有人有危险");
        hears(fitterZhao, "：120");
        auntLi.says(answer);

        assertThat(program.rows("select 1 from ticket where urgent")).hasSize(alarms);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void anOpenQuoteHidesNoCallForHelp(int hours) {
        TicketNumber job = quoted(200);
        clock.goOn(Duration.ofHours(hours));

        assertThat(auntLi.says("119")).contains("有危险请马上打", "有没有人有危险");
        assertThat(auntLi.says("是")).contains("马上打 119");

        assertThat(priceOf(job).quote().isOpen()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"快120", "打119"})
    void aWordBesideTheNumberRaisesTheAlarmDuringARepair(String words) {
        accepted(LOCK);

        assertThat(auntLi.says(words)).contains("马上来");
    }

    @Test
    void aWithdrawalThatNamesThePriceIsStillOne() {
        quoted(130);

        assertThat(auntLi.says("130太贵了，我不修了，撤了吧")).contains("撤回");
    }

    @ParameterizedTest
    @CsvSource({"软管换好了 收了25, false", "换好了 收了80 燃气软管也老化了, true"})
    void onlyAHazardBesideAPaidResultReachesStaff(String words, boolean told) {
        accepted(LOCK);

        assertThat(fitterZhao.says(words).contains("也转给工作人员了")).isEqualTo(told);
    }

    @Test
    void sheTakesHerNoBack() {
        TicketNumber job = quoted(130);
        taps(auntLi, "报价 130 元", "不同意报价");
        hears(fitterZhao, "居民不同意报价");

        auntLi.says("点错了 我同意的");
        hears(fitterZhao, "点错了");
        assertThat(taps(auntLi, "报价 130 元", "同意报价")).contains("您同意了");

        hears(fitterZhao, "居民同意了报价");
        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.ACCEPTED);
    }

    @Test
    void aNoStandsOnceTheJobHasEnded() {
        TicketNumber job = quoted(130);
        taps(auntLi, "报价 130 元", "不同意报价");
        fitterZhao.says("办结 " + job + " 上了点油");

        assertThat(taps(auntLi, "报价 130 元", "同意报价")).contains("什么也没改");

        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.DECLINED);
    }

    @Test
    void hisWordIsNoConsentAndHeHearsWhatIs() {
        TicketNumber job = quoted(130);

        assertThat(fitterZhao.says("她当面同意了")).contains("130 元的报价还没记下居民的答复");

        assertThat(priceOf(job).quote().isOpen()).isTrue();
        assertThat(priceOf(job).quote().subject()).isEqualTo("换锁芯");
    }

    private TicketNumber quoted(int amount) {
        TicketNumber job = accepted(LOCK);
        fitterZhao.says("报价 " + amount + " 换锁芯");
        hears(auntLi, "报价 " + amount + " 元");
        aMomentPasses();
        return job;
    }
}
