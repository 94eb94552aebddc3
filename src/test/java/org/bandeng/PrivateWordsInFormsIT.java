package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketStatus;
import org.bandeng.ticket.chat.TicketLinks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.support.ui.Select;

/** What is typed into a page stays with the community, as the same words do in the chat. */
@Tag(Tags.SLOW)
class PrivateWordsInFormsIT extends CompanyStories {
    private static final String HOME = "石油北苑3号楼2单元501";
    private static final String ACCUSATION = "师傅张口就要两百现金，还叫我别跟公司说";

    @ParameterizedTest
    @CsvSource({ACCUSATION + ", false", "我老伴瘫痪在床，家里困难，想申请救助, false", "是三楼拐角那一盏, true"})
    void theCompanyReadsOnlyACommentOnItsRepair(String words, boolean read) throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "3号楼2单元楼道灯坏了");
        Clerk phone = new Clerk(program);

        phone.upload(
                shown(phone, pageOf(repair)), pageOf(repair) + "/words", "picture", Map.of("text", words), Map.of());

        assertThat(shown(company, path(repair)).text().contains(words)).isEqualTo(read);
        assertThat(ticketsOf(resident).getLast().office()).isEqualTo(read ? "长庆物业" : "石油社区");
    }

    @Test
    void aRatingCountsWithoutItsPrivateRemark() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "3号楼2单元楼道灯坏了");
        electricianZhu.says("接单 " + repair.number());
        electricianZhu.says("办结 " + repair.number() + " 换了灯泡");
        hears(resident, "已办结");
        Clerk phone = new Clerk(program);

        String next = phone.fillIn(
                shown(phone, pageOf(repair)), pageOf(repair) + "/rating", "score=4", "words=" + ACCUSATION);

        assertThat(shown(phone, URI.create(next).getPath() + "?said=private").text())
                .contains("交给石油社区", ACCUSATION);
        assertThat(next).endsWith("said=private");
        assertThat(ticket(repair.number()).status()).isEqualTo(TicketStatus.CLOSED);
        assertThat(shown(company, path(repair)).text() + pushedTo(electricianZhu))
                .doesNotContain("两百");
    }

    @Test
    void aRepairIsWithdrawnWithoutItsPrivateReason() throws Exception {
        TestResident resident = livingAt(HOME);
        Ticket repair = reports(resident, "3号楼2单元楼道灯坏了");
        Clerk phone = new Clerk(program);

        phone.fillIn(shown(phone, pageOf(repair)), pageOf(repair) + "/withdraw", "words=" + ACCUSATION);

        assertThat(ticket(repair.number()).status()).isEqualTo(TicketStatus.WITHDRAWN);
        assertThat(ticketsOf(resident).getLast().summary()).isEqualTo(ACCUSATION);
        assertThat(shown(company, path(repair)).text() + pushedTo(electricianZhu))
                .doesNotContain("两百");
    }

    @Test
    @Tag(Tags.BROWSER)
    void aClerkIsAskedBeforeTheCompanyGetsACallersAccusation() {
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/inbox/report").logIn("feng");
            new Select(browser.find("#category")).selectByValue("parking");
            browser.type("#words", "举报物业保安私收停车费，别让物业知道");
            browser.fill("#place", HOME);
            browser.click("#report-form .btn-primary");

            browser.awaitWords("#problem", "还没有登记");
            assertThat(program.rows("select id from ticket")).isEmpty();

            browser.click("[name=company-may-read]");
            browser.click("#report-form .btn-primary");

            browser.awaitWords(".panel-place", "石油北苑3号楼");
            assertThat(program.rows("select id from ticket where category = 'parking'"))
                    .hasSize(1);
        }
    }

    @Test
    void nobodyIsAskedWhereThereIsNoCompany() throws Exception {
        registers(Map.of("words", "举报保安私收停车费", "category", "parking", "place", "家属院3号楼"));

        assertThat(program.rows("select id from ticket")).hasSize(1);
    }

    private String registers(Map<String, String> typed) throws Exception {
        return community
                .upload(shown(community, "/inbox/report"), "/inbox/report", "picture", typed, Map.of())
                .body();
    }

    private static String pageOf(Ticket ticket) {
        return URI.create(program.bean(TicketLinks.class).pageOf(ticket).orElseThrow())
                .getPath();
    }
}
