package org.bandeng.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Chatter ranks below work, and staff clear it without a word to anybody. */
@Tag(Tags.SLOW)
class ChatterIT extends TownStories {

    private static final String CHATTER = "Bonne année à tous";

    private final TestResident auntLi = TestResident.of(program);

    @Test
    void passedOnWordsRankBelowRequestsAndTickets() throws Exception {
        Stream.generate(() -> TestResident.of(program)).limit(35).forEach(each -> each.says(CHATTER));
        auntLi.says("转人工");
        TestResident.of(program).reports("3号楼2单元楼道灯坏了");

        Document inbox = page("/inbox");

        assertThat(inbox.select(".entry").eachAttr("data-reason")).startsWith("WAITING", "NONE", "PASSED_ON");
        assertThat(inbox.select("#passed-on small").text()).isEqualTo("35");
        assertThat(page("/inbox?view=passed-on").select(".entry").eachAttr("data-reason"))
                .containsOnly("PASSED_ON");
        assertThat(page("/inbox?view=passed-on").select("#more").attr("href")).contains("view=passed-on");
    }

    @Test
    void chatterWithWordsOfHarmIsNoRequestForAPerson() throws Exception {
        Stream.of("请给我孙女投一票，编号18，谢谢", "帮我砍一刀，就差你了", "我孙子考了第一名", "夕阳无限好，只是近黄昏")
                .forEach(words -> TestResident.of(program).says(words));

        assertThat(reasons()).contains("PASSED_ON").doesNotContain("WAITING");
    }

    @Test
    void askingForAPersonLiftsPassedOnWords() throws Exception {
        auntLi.says(CHATTER);
        auntLi.says("转人工");

        assertThat(reasons()).containsExactly("WAITING");
    }

    @Test
    void aRowThatShowsAllWordsHasItsButton() throws Exception {
        auntLi.says(CHATTER);

        assertThat(page("/inbox").select(".entry-actions button").eachText()).containsExactly("处理完了");
    }

    @Test
    void doneIsSilentUnlessStaffHaveWritten() throws Exception {
        String conversation = conversationAfter("转人工");
        sends(conversation, "/done");
        assertThat(reasons()).isEmpty();
        assertThat(notices()).isEmpty();

        aMomentPasses();
        auntLi.says("转人工");
        sends(conversation, "/messages", "text=您请说");
        sends(conversation, "/done");
        assertThat(notices()).containsExactly("hand-back");
    }

    @Test
    void doneSparesWordsThatCameMeanwhile() throws Exception {
        String conversation = conversationAfter(CHATTER);
        Document read = page(conversation);
        auntLi.says("Mon voisin ne va pas bien");

        assertThat(clerk.fillIn(read, conversation + "/done")).contains("written-since");
        assertThat(reasons()).hasSize(1);
    }

    @Test
    void anUnfinishedReportCanBeDone() throws Exception {
        String conversation = conversationAfter("楼道灯坏了");
        assertThat(reasons()).containsExactly("UNFINISHED");

        sends(conversation, "/done");

        assertThat(reasons()).isEmpty();
        assertThat(auntLi.says("3号楼2单元")).contains("登记好了");
    }

    @Test
    void aPossibleDangerIsDoneOnlyByItself() throws Exception {
        String conversation = conversationAfter("楼下烧烤摊天天冒烟没人管");
        assertThat(reasons()).containsExactly("DANGER");

        assertThat(preview("done", picks()).select("#conversations").text()).contains("请打开看");
        sends(conversation, "/done");

        assertThat(reasons()).doesNotContain("DANGER");
    }

    @Test
    void bulkDoneEndsWaitsButNoWork() throws Exception {
        TicketNumber lamp = auntLi.reports("3号楼2单元楼道灯坏了");
        auntLi.says("转人工");
        TestResident late = TestResident.of(program);
        Stream.of(late, TestResident.of(program)).forEach(each -> each.says(CHATTER));
        Document preview = preview("done", picks());
        late.says("转人工");

        assertThat(confirm(preview).text()).contains("办了 2 条", "又有新消息");
        assertThat(reasons()).containsExactly("WAITING", "NONE");
        assertThat(ticket(lamp).status()).isEqualTo(TicketStatus.DISPATCHED);
    }

    @Test
    void aDiscardedTicketCountsNowhereAndComesBackAsItWas() throws Exception {
        TicketNumber number = auntLi.reports("3号楼2单元楼道灯坏了");
        String path = "/inbox/tickets/" + number;
        var before = ticket(number).assignment();

        sends(path, "/discard");
        assertThat(page(path).select(".panel-title").text()).contains("已作废");
        assertThat(page("/inbox/figures")
                        .select("dt:containsOwn(新登记) + dd")
                        .first()
                        .text())
                .isEqualTo("0");
        assertThat(program.rows("select 1 from survey")).isEmpty();
        hears(fitterZhao, "不用办了");

        sends(path, "/restore");
        assertThat(ticket(number).assignment()).isEqualTo(before);
        assertThat(notices()).isEmpty();
    }

    @Test
    void bulkDiscardSparesEmergenciesAndNeighbours() throws Exception {
        TicketNumber junk = auntLi.reports("5号楼3单元门口垃圾没人清");
        TestResident.of(program).says("6号楼2单元电梯困人了");
        TestResident.of(program).says(CHATTER);
        TicketNumber shared = TestResident.of(program).reports("3号楼2单元楼道灯坏了");
        TicketNumber duplicate = TestResident.of(program).reports("7号楼1单元楼道灯坏了");
        clerk.submit(
                page("/inbox/tickets/" + duplicate),
                "/inbox/tickets/" + duplicate + "/merge",
                Map.of("other", shared.toString(), "sure", "true"));

        Document preview = preview("discard", picks());
        assertThat(preview.text()).contains("急事不能作废", "有邻居在等");
        confirm(preview);

        assertThat(reasons()).containsExactly("URGENT", "NONE");
        assertThat(page("/inbox?view=discarded").select(".entry").eachAttr("data-ticket"))
                .containsExactly(junk.toString());
        confirm(preview("restore", "number=" + junk));
        assertThat(ticket(junk).status().isOpen()).isTrue();
    }

    @Test
    void nothingIsDoneUnread() throws Exception {
        List.of(CHATTER, "Mon voisin ne va pas bien", "Bonne nuit à tous").forEach(auntLi::says);

        assertThat(page("/inbox").select(".entry-actions")).isEmpty();
        assertThat(preview("done", picks()).select("#conversations").text()).contains("Mon voisin");
    }

    @Test
    void discardingEndsNoRequestForAPerson() throws Exception {
        auntLi.says("转人工");

        assertThat(preview("discard", picks()).select("[name=conversation]")).isEmpty();
    }

    private String conversationAfter(String words) {
        auntLi.says(words);
        return "/inbox/residents/" + idOf(auntLi);
    }

    private List<String> reasons() throws Exception {
        return page("/inbox").select(".entry").eachAttr("data-reason");
    }

    private List<Object> notices() {
        return program
                .rows("select notice from message where author = 'system' and resident_id = " + idOf(auntLi))
                .stream()
                .map(row -> row.get("notice"))
                .toList();
    }

    private String picks() throws Exception {
        return page("/inbox").select("[form=bulk]").stream()
                .map(box -> box.attr("name") + "=" + box.val())
                .collect(Collectors.joining("&"));
    }

    private Document preview(String command, String picks) throws Exception {
        String token =
                URLEncoder.encode(page("/inbox").select("#bulk [name=_csrf]").val(), StandardCharsets.UTF_8);
        return Jsoup.parse(
                clerk.postForm("/inbox/bulk/preview", "_csrf=%s&command=%s&%s".formatted(token, command, picks))
                        .body());
    }

    private Document confirm(Document preview) throws Exception {
        String fields = preview.expectForm("form[action='/inbox/bulk']").formData().stream()
                .map(field -> field.key() + "=" + URLEncoder.encode(field.value(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return Jsoup.parse(clerk.postForm("/inbox/bulk", fields).body());
    }
}
