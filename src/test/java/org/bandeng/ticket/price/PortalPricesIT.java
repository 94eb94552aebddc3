package org.bandeng.ticket.price;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.community.StaffId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reporter and the repairer settle a price on their pages. */
@Tag(Tags.SLOW)
class PortalPricesIT extends PricePageStories {

    @Test
    @Tag(Tags.MAIN_PATH)
    void theReporterAcceptsWithOneTap() throws Exception {
        zhaoQuotes("45.5", "换灯头和灯泡");
        assertThat(shown(phone, job).select("#quote").text()).contains("45.50 元", "等居民答复", "换灯头和灯泡");
        Document page = shown(phone, own);
        assertThat(page.select("#quote").text()).contains("45.50 元", "换灯头和灯泡");

        assertThat(taps(page, "accept").select(".said, #quoted").text()).contains("这就告诉师傅", "您同意了");

        hears(fitterZhao, "居民同意了报价");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.IN_PROGRESS);
        assertThat(shown(phone, job).select("#quote").text()).contains("居民同意");
        assertThat(taps(page, "decline").select(".said").text()).contains("什么也没改");
        assertThat(price().quote().status()).isEqualTo(Quote.Status.ACCEPTED);
    }

    @Test
    void decliningClosesNothing() throws Exception {
        zhaoQuotes("45", "换灯头");

        assertThat(taps(shown(phone, own), "decline").select("#quoted").text()).contains("您没有同意");

        hears(fitterZhao, "居民不同意报价");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.IN_PROGRESS);
    }

    @Test
    void aPageLeftOpenCannotAcceptALaterPrice() throws Exception {
        zhaoQuotes("45", "换灯头");
        Document earlier = shown(phone, own);
        zhaoQuotes("260", "换整条线");

        assertThat(taps(earlier, "accept").select(".said, #quote").text()).contains("刚改了报价", "260 元");
        assertThat(price().openQuote()).isPresent();
    }

    @Test
    void aQuoteSentTwiceCountsOnce() throws Exception {
        zhaoQuotes("45", "换灯头");
        int version = ticket(lamp).version();

        zhaoQuotes("45", "换灯头");

        assertThat(ticket(lamp).version()).isEqualTo(version);
    }

    @Test
    void aFollowerAndAnOutsidePartySeeNoPrice() throws Exception {
        TestResident neighbour = TestResident.of(program);
        assertThat(neighbour.says("5号楼2单元楼道灯不亮，老人下楼看不见")).contains("已经报过了");
        neighbour.says("是");
        zhaoQuotes("45.67", "换进口灯头");
        sends(inbox, "/payment", "amount=45.67");
        sends(inbox, "/referrals", "party=供电所", "request=请查线路");
        String referral = found(page(inbox).select("#referrals input[readonly]").val(), "(/r/referrals/.+)");

        assertThat(shown(phoneOf(neighbour), "/r/me").outerHtml())
                .contains(lamp.toString())
                .doesNotContain("45.67", "进口", "/r/t/");
        assertThat(shown(phone, referral).outerHtml()).doesNotContain("45.67", "进口");
        assertThat(shown(phone, own).select(".steps").text()).doesNotContain("45.67", "进口");
        assertThat(phone.post(
                                "/r/t/unsigned/quote/%d/accept"
                                        .formatted(price().quote().version()),
                                Map.of())
                        .statusCode())
                .isEqualTo(303);
        assertThat(price().openQuote()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"四十来块, 换灯头, 金额不对", "0, 换灯头, 金额不对", "45, '', 这个价做什么", "45, @王芳 换灯头, 请去掉"})
    void aRefusedQuoteKeepsWhatWasTyped(String amount, String subject, String problem) throws Exception {
        Document page = Jsoup.parse(phone.post(job + "/quote", Map.of("amount", amount, "words", subject))
                .body());

        assertThat(page.select(".said-problem").text()).contains(problem);
        assertThat(page.select("#more-quote[open] [name=amount]").val()).isEqualTo(amount);
        assertThat(page.select("#more-quote textarea").text()).isEqualTo(subject);
        assertThat(price()).isEqualTo(Price.NONE);
    }

    @Test
    void theRepairerRecordsAPaymentAfterClosing() throws Exception {
        isClosed();
        assertThat(shown(phone, job).select("#more-quote")).isEmpty();

        String next = phone.fillIn(shown(phone, job), job + "/payment", "amount=40元");

        assertThat(shown(phone, next).select(".said, #paid").text()).contains("收款记下了", "40 元");
        assertThat(shown(phone, own).select("#paid").text()).isEqualTo("40 元");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.CLOSED);
    }

    @Test
    void theRepairerWaitsForAContractor() throws Exception {
        phone.fillIn(shown(phone, job), job + "/wait", "reason=contractor", "days=3", "words=得厂家来换主板");

        assertThat(ticket(lamp).waiting().what()).isEqualTo(OnHold.Reason.CONTRACTOR);
        assertThat(ticket(lamp).assignee()).isEqualTo(zhao);
        assertThat(page(inbox).select("#facts").text()).contains("等厂家");
    }

    @Test
    void theNextRepairerReadsNotesAndWhyItWasReturned() throws Exception {
        change(
                lamp,
                TicketCommand.of(TicketAction.NOTE, Actor.staff(wangFang.id()), "钥匙在门卫")
                        .inPrivate());
        phone.fillIn(shown(phone, job), job + "/decline", "words=要高梯子，我没有");
        StaffId chen = new StaffId(Long.parseLong(staffId("陈秀英")));
        if (!chen.equals(ticket(lamp).assignee())) {
            change(
                    lamp,
                    TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                            .withAssignee(chen));
        }

        Document page = shown(phone, jobOf(chen));

        assertThat(page.select(".remark-staff").text()).contains("王芳", "内部备注 钥匙在门卫");
        assertThat(page.select(".remark-marked").text()).contains("赵师傅", "退回", "要高梯子");
        assertThat(shown(phone, own).text()).doesNotContain("钥匙", "梯子");
    }

    @ParameterizedTest
    @CsvSource({"1, 居民打了低分", "没修好, 居民说没办好"})
    void theRepairerReadsWhyTheResidentReturnedIt(String answer, String reason) throws Exception {
        change(lamp, TicketCommand.fixed(Actor.steward(zhao), "灯换好了"));
        hears(auntLi, "灯换好了");
        auntLi.says(answer);

        assertThat(shown(phone, jobOf(ticket(lamp).assignee()))
                        .select(".remark-marked")
                        .text())
                .contains(reason);
    }

    private Document taps(Document page, String answer) throws Exception {
        return shown(
                phone,
                phone.fillIn(
                        page,
                        page.expectFirst("form[action$=/%s]".formatted(answer)).attr("action")));
    }
}
