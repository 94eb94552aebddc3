package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bandeng.chinese.Amount;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.notification.TicketNoticeReview;
import org.bandeng.notification.WaitingNotice;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.SlaJobs;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketRelations;
import org.bandeng.ticket.TicketService;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.price.Quote;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A repairer names a price in the chat, the reporter answers it, and the payment is recorded. */
@Tag(Tags.SLOW)
class QuotesIT extends JobStories {

    @ParameterizedTest
    @CsvSource({"同意报价, ACCEPTED, 居民同意了报价", "不同意报价, DECLINED, 居民不同意报价"})
    void theReporterAnswersWithATapAndNothingCloses(String caption, Quote.Status status, String heard) {
        TicketNumber job = quoted();
        assertThat(ticket(job).waiting().what()).isEqualTo(OnHold.Reason.RESIDENT);

        taps(auntLi, "报价 45 元", caption);

        hears(fitterZhao, heard);
        assertThat(priceOf(job).quote().status()).isEqualTo(status);
        assertThat(ticket(job).status()).isEqualTo(TicketStatus.IN_PROGRESS);
    }

    @ParameterizedTest
    @CsvSource({"行, ACCEPTED", "换吧, ACCEPTED", "不换了, DECLINED", "能便宜点吗, OPEN", "我问问我儿子, OPEN", "知道了, OPEN"})
    void onlyAPlainYesIsConsent(String words, Quote.Status status) {
        TicketNumber job = quoted();

        auntLi.says(words);

        hears(fitterZhao, "）：" + words);
        assertThat(priceOf(job).quote().status()).isEqualTo(status);
        assertThat(ticket(job).waiting() != null).isEqualTo(status == Quote.Status.OPEN);
    }

    @Test
    void aNodAfterOtherWordsIsNoConsent() {
        TicketNumber job = quoted();
        auntLi.says("我问问我儿子");

        auntLi.says("好的");

        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.OPEN);
    }

    @Test
    void anOldTapLeavesAnAcceptedQuote() {
        TicketNumber job = accepted(LOCK);
        String choice = fitterZhao.says("锁芯锈死了 换新的45");
        tapsLink(fitterZhao, choice, "报价");
        taps(auntLi, "报价 45 元", "同意报价");

        assertThat(tapsLink(fitterZhao, choice, "报价")).contains("过时了");

        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.ACCEPTED);
    }

    @Test
    void aLowerPriceReplacesTheQuote() {
        TicketNumber job = quoted();
        String first = choice(auntLi, "报价 45 元", "同意报价");
        auntLi.says("能便宜点吗");
        hears(fitterZhao, "便宜点");
        aMomentPasses();

        fitterZhao.says("40吧");

        String again = auntLi.taps(first, "同意报价");
        assertThat(again).contains("现在是 40 元");
        tapsLink(auntLi, again, "同意报价");
        assertThat(priceOf(job).quote())
                .extracting(Quote::amount, Quote::status)
                .containsExactly(new Amount(4000), Quote.Status.ACCEPTED);
    }

    @Test
    void silenceGetsOneReminderAndIsNoConsent() {
        TicketNumber job = quoted();

        for (int hours = 0; hours <= 48; hours += 4) {
            clock.goOn(Duration.ofHours(4));
            program.bean(SlaJobs.class).run().block();
            await().until(() -> program.rows(
                            "select 1 from delivery where status in ('pending', 'sending') and due_at <= '%s'"
                                    .formatted(clock.instant()))
                    .isEmpty());
        }

        hears(fitterZhao, "没答复不算同意");
        assertThat(sentTo(auntLi)).containsOnlyOnce("还在等您答复");
        assertThat(sentTo(fitterZhao)).doesNotContain("可以接着办");
        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.OPEN);
        assertThat(ticket(job).status()).isEqualTo(TicketStatus.IN_PROGRESS);
    }

    @ParameterizedTest
    @CsvSource({"failed, OPEN", "unconfirmed, ACCEPTED"})
    void aYesAcceptsOnlyAQuoteThatMayHaveArrived(String delivery, Quote.Status expected) {
        TicketNumber job = quoted();
        program.rows("""
                update delivery set status = '%s', sent_at = null
                where message_id in (select id from message where facts ->> 'wording' = 'quote')""".formatted(delivery));

        auntLi.says("同意");

        assertThat(priceOf(job).quote().status()).isEqualTo(expected);
    }

    @Test
    void aFollowerNeitherSeesNorAnswersIt() {
        TicketNumber job = accepted("5号楼1单元单元门关不上");
        TestResident neighbour = livingAt("5号楼1单元402");
        program.bean(TicketService.class)
                .join(job, new ResidentId(Long.parseLong(idOf(neighbour))), "")
                .block();
        fitterZhao.says("报价 185 换闭门器");

        neighbour.taps(choice(auntLi, "报价 185 元", "同意报价"), "同意报价");
        clock.goOn(Duration.ofHours(45));
        program.bean(SlaJobs.class).run().block();

        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.OPEN);
        tapsLink(fitterZhao, fitterZhao.says("换好了 收了185"), "修好了");

        assertThat(sentTo(neighbour)).contains("已办结：换好了").doesNotContain("185", "闭门器");
    }

    @Test
    void aQuoteOnAnEmergencyReleasesTheOthersWhoWereAlerted() {
        auntLi.says("5号楼1单元301我家插座冒烟了");
        TicketNumber job = TicketNumber.parse(
                        program.value("select number from ticket").toString())
                .orElseThrow();
        program.bean(TicketService.class)
                .change(
                        job,
                        TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                                .withAssignee(new StaffId(Long.parseLong(staffId("赵师傅")))))
                .block();
        hears(fitterZhao, "编号 " + job);

        fitterZhao.says("报价 " + job + " 45 换插座");

        assertThat(priceOf(job).openQuote()).isPresent();
        await().until(() -> !heard(convenor, "work-taken|work-taken-urgent").isEmpty());
    }

    @Test
    void aQuoteOutlivesAResultThatIsTakenBack() {
        TicketNumber job = quoted();
        fitterZhao.says("办结 " + job + " 换了锁芯");
        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.UNANSWERED);

        program.bean(TicketService.class)
                .undoResolution(job, ticket(job).version(), ticket(job).assignee())
                .block();
        taps(auntLi, "报价 45 元", "同意报价");

        assertThat(priceOf(job).quote().status()).isEqualTo(Quote.Status.ACCEPTED);
        assertThat(ticket(job).status()).isEqualTo(TicketStatus.IN_PROGRESS);
    }

    @Test
    void aHigherPriorityIsNoConsent() throws Exception {
        TicketNumber job = quoted();

        sends("/inbox/tickets/" + job, "/priority", "priority=today");

        hears(fitterZhao, "没答复不算同意");
        assertThat(sentTo(fitterZhao)).doesNotContain("可以接着办");
    }

    @Test
    void noMergeEndsATicketWithAPrice() {
        TicketNumber job = quoted();
        TicketNumber neighbours = TestResident.of(program).reports("6号楼2单元402我家热水器下面的角阀漏水");
        TicketNumber own = auntLi.reports("还有一件事，5号楼1单元楼道灯不亮");
        TicketRelations relations = program.bean(TicketRelations.class);

        assertThatThrownBy(() -> relations
                        .merge(job, ticket(job).version(), neighbours, wangFang.id())
                        .block())
                .isInstanceOfSatisfying(
                        ValidationException.class,
                        refused -> assertThat(refused.code()).isEqualTo("merge-price"));
        assertThat(relations
                        .mergeByReporter(job, own, ticket(job).resident())
                        .block()
                        .number())
                .isEqualTo(job);
    }

    @Test
    void aQuoteThatHasWaitedArrivesOnlyWhileItIsOpen() {
        TicketNumber job = quoted();
        TicketNoticeReview review = program.bean(TicketNoticeReview.class);
        WaitingNotice held = new WaitingNotice(
                ticket(job).resident(),
                "waiting-resident",
                Map.of(
                        NoticeTemplates.WORDING,
                        "quote",
                        "amount",
                        "45",
                        "text",
                        priceOf(job).quote().subject(),
                        "note",
                        "报价 45 元"),
                "师傅报价 45 元",
                ticket(job).id().value(),
                null,
                clock.instant(),
                List.of());
        clock.goOn(Duration.ofHours(49));
        program.bean(SlaJobs.class).run().block();
        assertThat(review.review(held).block()).isEqualTo(held);

        fitterZhao.says("报价 " + job + " 80 换整把锁");

        assertThat(review.review(held).block()).isNull();
    }

    @Test
    void aMatterForTodayDoesNotWait() {
        TicketNumber job = accepted("5号楼1单元301我家热水器下面的角阀漏水");
        Instant due = ticket(job).dueAt();

        assertThat(fitterZhao.says("报价 45 换角阀")).contains("时限不变");

        hears(auntLi, "报价 45 元");
        assertThat(ticket(job).dueAt()).isEqualTo(due);
    }

    @ParameterizedTest
    @ValueSource(strings = {"260", "二百六", "连工带料260"})
    void anAmountAnswersTheQuestionWhatItCosts(String words) {
        TicketNumber job = accepted(LOCK);
        auntLi.says("多少钱");
        hears(fitterZhao, "多少钱");
        aMomentPasses();

        fitterZhao.says(words);

        hears(auntLi, "报价 260 元");
        assertThat(priceOf(job).quote().amount()).isEqualTo(new Amount(26_000));
    }

    @Test
    void aQuoteWithoutAnAmountAsksForIt() {
        accepted(LOCK);

        assertThat(tapsLink(fitterZhao, fitterZhao.says("锁芯整个锈死了"), "报价")).contains("多少钱");
        fitterZhao.says("80");

        hears(auntLi, "报价 80 元：锁芯整个锈死了");
    }

    @Test
    void oneTapRecordsTheResultAndThePayment() {
        TicketNumber job = accepted(LOCK);

        String choice = fitterZhao.says("换好了 收了40 这家人真抠");
        assertThat(choice).contains("记下收款 40 元");
        tapsLink(fitterZhao, choice, "修好了");

        assertThat(hears(auntLi, "已办结")).contains("换好了，收了40", "收费 40 元").doesNotContain("抠");
        assertThat(priceOf(job).paid()).isEqualTo(new Amount(4000));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void aPaymentIsRecordedAfterClosing(int hours) {
        TicketNumber job = accepted(LOCK);
        fitterZhao.says("办结 " + job + " 换了锁芯");
        hears(auntLi, "已办结");
        clock.goOn(Duration.ofHours(hours));

        assertThat(fitterZhao.says("301那30给了")).contains("收了 30 元，对吗");
        assertThat(fitterZhao.says("不对，一共35")).contains("收了 35 元，对吗");
        assertThat(priceOf(job).paid()).isNull();
        fitterZhao.says("对");

        assertThat(priceOf(job).paid()).isEqualTo(new Amount(3500));
        hears(auntLi, "一共付了 35 元");
    }

    @Test
    void moneyThatIsOwedIsNotRecorded() {
        TicketNumber job = accepted(LOCK);

        tapsLink(fitterZhao, fitterZhao.says("新风扇装上转了，一百三她说明天去前台交"), "修好了");

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
        assertThat(priceOf(job).paid()).isNull();
    }

    @Test
    void aPaymentWithoutAnAmountIsTheAgreedPriceAndCanBeTakenBack() {
        TicketNumber job = quoted();
        taps(auntLi, "报价 45 元", "同意报价");
        hears(fitterZhao, "同意了报价");
        aMomentPasses();

        fitterZhao.says("锁芯换好了，钱收了");
        assertThat(fitterZhao.says("是")).contains("办结了", "收了 45 元，对吗");
        fitterZhao.says("对");
        assertThat(priceOf(job).paid()).isEqualTo(new Amount(4500));

        assertThat(fitterZhao.says("不对，钱还没收呢")).contains("收了 0 元，对吗");
        fitterZhao.says("对");
        assertThat(priceOf(job).paid()).isEqualTo(new Amount(0));
        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    @Test
    void wordsAboutMoneyReopenNothing() {
        TicketNumber job = accepted(LOCK);
        fitterZhao.says("办结 " + job + " 换了锁芯");

        assertThat(fitterZhao.says("那二十五总算要回来了，跟挤牙膏似的")).contains("收了 25 元，对吗");

        assertThat(ticket(job).status()).isEqualTo(TicketStatus.RESOLVED);
    }

    private TicketNumber quoted() {
        TicketNumber job = accepted(LOCK);
        tapsLink(fitterZhao, fitterZhao.says("锁芯锈死了 换新的45"), "报价");
        hears(auntLi, "报价 45 元");
        aMomentPasses();
        return job;
    }
}
