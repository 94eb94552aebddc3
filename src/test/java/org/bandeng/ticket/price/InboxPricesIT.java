package org.bandeng.ticket.price;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.bandeng.api.ApiClient;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The office handles prices and long waits on the ticket's page, and reads them in the export and the API. */
@Tag(Tags.SLOW)
class InboxPricesIT extends PricePageStories {

    @Test
    void aClerkQuotesAndAnswersForTheResident() throws Exception {
        sends(inbox, "/quote", "amount=45", "subject=换灯头");
        assertThat(page(inbox).select("#quote").text()).contains("45 元", "等居民答复", "换灯头");

        sends(inbox, "/quote/answer", "answer=accept", "words=电话里同意了");

        hears(fitterZhao, "电话里同意了");
        hears(auntLi, "45 元，工作人员替您记成了“同意”");
        assertThat(ticket(lamp).assignee()).isEqualTo(zhao);
        assertThat(page(inbox).select("#quote").text()).contains("居民同意");
        assertThat(page(inbox).select(".history").text())
                .contains("报价 管理员 报价 45 元（换灯头）", "居民同意了报价 管理员 电话里同意了")
                .doesNotContain("内部备注");
        assertThat(shown(phone, job).select(".remark").text()).contains("电话里同意了");
    }

    @Test
    void aClerksQuoteAcceptsNothingInAColleaguesName() throws Exception {
        Document earlier = page(inbox);
        change(
                lamp,
                TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                        .withAssignee(new StaffId(Long.parseLong(staffId("陈秀英")))));

        assertThat(page(inbox).select("#more-quote")).isEmpty();
        assertThat(page(clerk.fillIn(earlier, inbox + "/quote", "amount=45", "subject=换灯头"))
                        .select("#problem")
                        .text())
                .contains("还没有人接");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.DISPATCHED);
    }

    @Test
    void aRepairerDoesNotAnswerHisOwnQuote() throws Exception {
        Clerk handler = loggedInAs(StaffMember.Role.HANDLER);
        StaffId zhou = new StaffId(Long.parseLong(staffId("周明")));
        change(
                lamp,
                TicketCommand.of(TicketAction.DISPATCH, Actor.staff(wangFang.id()), "")
                        .withAssignee(zhou));
        handler.fillIn(shown(handler, inbox), inbox + "/quote", "amount=800", "subject=换整条线");
        Document own = shown(handler, inbox);

        handler.post(
                inbox + "/quote/answer",
                Map.of(
                        "answer",
                        "accept",
                        "quote",
                        "" + price().quote().version(),
                        "_csrf",
                        own.select("[name=_csrf]").val()));

        assertThat(own.select("#more-quote-answer")).isEmpty();
        assertThat(price().openQuote()).isPresent();
    }

    @Test
    void aLongerHoldStillWaitsForTheQuote() throws Exception {
        zhaoQuotes("45", "换灯头");
        sends(inbox, "/wait", "until=" + today().plusDays(5), "note=等她儿子回来商量");

        auntLi.says("太贵了吧");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.WAITING);
        sends(inbox, "/quote/answer", "answer=accept");

        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.IN_PROGRESS);
    }

    @Test
    void aClerkCannotAnswerAReplacedQuote() throws Exception {
        zhaoQuotes("45", "换灯头");
        Document earlier = page(inbox);
        zhaoQuotes("260", "换整条线");

        assertThat(page(clerk.fillIn(earlier, inbox + "/quote/answer", "answer=accept"))
                        .select("#problem")
                        .text())
                .contains("刚刚改过");
        assertThat(price().openQuote()).isPresent();
    }

    @Test
    void aPaymentIsCorrectedAfterClosing() throws Exception {
        Document open = page(inbox);
        isClosed();
        sends(inbox, "/payment", "amount=400");
        assertThat(page(tries(inbox, "/payment", "amount=-4"))
                        .select("#problem")
                        .text())
                .contains("金额不对");

        sends(inbox, "/payment", "amount=0");

        assertThat(page(inbox).select(".history").text()).contains("收款 400 元", "收款 0 元");
        assertThat(shown(phone, own).select("#paid").text()).isEqualTo("没有收费");
        assertThat(page(clerk.fillIn(open, inbox + "/quote", "amount=45", "subject=换灯头"))
                        .select("#problem")
                        .text())
                .contains("不能报价");
    }

    @Test
    void aViewerReadsAMaskedQuoteAndChangesNothing() throws Exception {
        zhaoQuotes("45", "换灯头，有事打13912349876");
        Clerk viewer = loggedInAs(StaffMember.Role.VIEWER);
        Document page = shown(viewer, inbox);

        assertThat(page.select("#quote").text()).contains("45 元", "换灯头");
        assertThat(page.select("#more-quote, #more-quote-answer, #more-payment"))
                .isEmpty();
        assertThat(List.of(
                        page.outerHtml(),
                        viewer.get("/inbox/tickets.csv?view=all").body(),
                        ApiClient.as(program, StaffMember.Role.VIEWER)
                                .get("/tickets")
                                .body()
                                .toString()))
                .allSatisfy(text -> assertThat(text).contains("换灯头").doesNotContain("13912349876"));
        assertThat(viewer.post(
                                inbox + "/payment",
                                Map.of(
                                        "amount",
                                        "9",
                                        "_csrf",
                                        page.select("[name=_csrf]").val()))
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void aReportOfDoneStandsOutUntilItIsResolved() throws Exception {
        change(
                lamp,
                TicketCommand.of(TicketAction.NOTE, Actor.staff(wangFang.id()), "昨天已经换好")
                        .because(ChangeReason.REPORTED_DONE)
                        .inPrivate());
        assertThat(page(inbox).select("#reported-done").text()).contains("王芳", "昨天已经换好", "办结");
        assertThat(shown(phone, job).select(".remark-marked").text()).contains("说办好了", "昨天已经换好");

        isClosed();
        assertThat(page(inbox).select("#reported-done")).isEmpty();
        sends(inbox, "/reopen");

        assertThat(page(inbox).select("#reported-done")).isEmpty();
    }

    @Test
    void onlyADispatcherAllowsALongWait() throws Exception {
        Clerk handler = loggedInAs(StaffMember.Role.HANDLER);
        LocalDate day = today().plusDays(40);

        String refused = handler.fillIn(
                shown(handler, inbox), inbox + "/wait", "waiting=contractor", "until=" + day, "note=厂家下月来");
        assertThat(shown(handler, refused).select("#problem, #wait-note").text())
                .contains("要派单员批", "厂家下月来");
        assertThat(tries(inbox, "/wait", "until=" + today().plusYears(1).plusDays(1), "note=再等等"))
                .endsWith("problem=until");
        assertThat(page(inbox).select("#more-wait").text()).contains("可以批到一年");
        sends(inbox, "/wait", "waiting=contractor", "until=" + day, "note=厂家下月来");

        assertThat(ticket(lamp).dueAt()).isEqualTo(OnHold.evening(day, clock.getZone()));
        assertThat(shown(handler, inbox).select("#more-wait")).isEmpty();
    }

    @Test
    void aDispatcherExtendsARunningHold() throws Exception {
        phone.fillIn(shown(phone, job), job + "/wait", "reason=contractor", "days=3", "words=得厂家来换主板");
        LocalDate day = today().plusDays(60);
        assertThat(tries(inbox, "/wait", "until=" + day, "note=@王芳 你看看")).contains("problem=mention");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.WAITING);

        sends(inbox, "/wait", "until=" + day, "note=主板要从外地调");

        assertThat(ticket(lamp).waiting().what()).isEqualTo(OnHold.Reason.CONTRACTOR);
        assertThat(ticket(lamp).dueAt()).isEqualTo(OnHold.evening(day, clock.getZone()));
        assertThat(page(inbox).select("#undo-form")).isEmpty();
        hears(auntLi, "主板要从外地调");
        hears(fitterZhao, "时限");
        assertThat(heard(fitterZhao, "work-resumed")).isEmpty();
    }

    @Test
    void theExportEndsWithQuoteAndPayment() throws Exception {
        zhaoQuotes("45.5", "=换灯头");
        sends(inbox, "/quote/answer", "answer=decline");
        sends(inbox, "/payment", "amount=20");

        assertThat(clerk.get("/inbox/tickets.csv?view=all").body().lines())
                .anyMatch(line -> line.startsWith(lamp + ",") && line.endsWith(",45.50,'=换灯头,居民不同意,20"));
        assertThat(sheetOf(clerk.download("/inbox/tickets.xlsx?view=all")))
                .contains("<v>45.50</v>", "<v>20</v>")
                .doesNotContain("<f>");
    }

    private static String sheetOf(byte[] workbook) throws IOException {
        try (ZipFile zip = new ZipFile(Files.write(TestEnvironment.temporary().resolve("tickets.xlsx"), workbook)
                .toFile())) {
            return new String(
                    zip.getInputStream(zip.getEntry("xl/worksheets/sheet1.xml")).readAllBytes(),
                    StandardCharsets.UTF_8);
        }
    }

    @Test
    void theApiShowsQuoteAndPayment() throws Exception {
        ApiClient api = ApiClient.as(program, StaffMember.Role.DISPATCHER);
        assertThat(api.get("/tickets/" + lamp).body().toString()).contains("\"quote\":null,\"payment\":null");

        zhaoQuotes("45.5", "换灯头");
        sends(inbox, "/payment", "amount=40");

        ApiClient.assertFits("TicketResource", api.get("/tickets/" + lamp).body());
        assertThat(List.of(api.get("/tickets/" + lamp), api.get("/tickets")))
                .allSatisfy(answer -> assertThat(answer.body().toString()).contains("""
                        "quote":{"amount":45.5,"subject":"换灯头","status":"open"},"payment":{"amount":40}"""));
    }
}
