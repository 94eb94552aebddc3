package org.bandeng.portal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.support.Browser;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What residents read first on their ticket's page, and what they can do there. */
@Tag(Tags.SLOW)
class ResidentActionsIT extends TownStories {

    private final Clerk phone = new Clerk(program);
    private final TicketNumber lamp = TestResident.of(program).reports("5号楼2单元楼道灯不亮");
    private final String own = "/r/t/" + program.bean(SignedLinkService.class).token(ticket(lamp));

    @Test
    void theirOwnWordsLeadThePage() throws Exception {
        sends("/inbox/tickets/" + lamp, "/gist", "gist=难缠的住户又报灯");

        assertThat(shown(phone, own).select("h1").text()).isEqualTo("楼道灯不亮");
        assertThat(shown(phone, own)
                        .select(".actions > form button, .actions summary")
                        .eachText())
                .containsExactly("催一下", "补充", "约时间");
    }

    @Test
    void aSecondTapUrgesOnlyAfterAnHour() throws Exception {
        assertThat(taps("/urge")).endsWith("said=urged");
        hears(fitterZhao, "催");

        assertThat(taps("/urge")).endsWith("said=urged-before");
        clock.goOn(Duration.ofMinutes(61));
        assertThat(taps("/urge")).endsWith("said=urged");
    }

    @Test
    void aChosenTimeWaitsForTheRepairer() throws Exception {
        Element tomorrow = shown(phone, own).expectFirst("#time option:matches(明天.*下午)");

        assertThat(taps("/visit", "time=" + tomorrow.val())).endsWith("said=visit-proposed");

        hears(fitterZhao, tomorrow.text());
        assertThat(ticket(lamp).appointment()).isNull();
    }

    @Test
    void oneTapAgreesToAProposedTime() throws Exception {
        sends("/inbox/tickets/" + lamp, "/appointment", "start=" + today().plusDays(1) + "T15:00", "ask=true");

        assertThat(taps(
                        "/visit",
                        "time=" + shown(phone, own).select("#proposed button").val()))
                .endsWith("said=visit-agreed");

        assertThat(ticket(lamp).appointment()).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "明天", "9-1", "1-2", "99999999999-99999999999"})
    void anImpossibleTimeIsRefused(String time) throws Exception {
        assertThat(phone.post(own + "/visit", Map.of("time", time)).headers().firstValue("location"))
                .contains(own + "?said=no-time");
    }

    @Test
    void theResultStandsAboveTheRatingAndCanBeDenied() throws Exception {
        sends("/inbox/tickets/" + lamp, "/resolve", "note=换了灯泡");
        Document resolved = shown(phone, own);
        assertThat(resolved.select("main").text()).containsSubsequence("换了灯泡", "没修好", "办得怎么样");

        assertThat(taps("/not-fixed", "words=晚上还是不亮")).endsWith("said=reopened");

        assertThat(ticket(lamp).status().isOpen()).isTrue();
        assertThat(shown(phone, own).select("#result, #not-fixed")).isEmpty();
        assertThat(phone.fillIn(resolved, own + "/not-fixed", "words=还是黑的")).endsWith("said=added");
        assertThat(page("/inbox/tickets/" + lamp).text()).contains("还是黑的");
    }

    @Test
    @Tag(Tags.BROWSER)
    void thePageFitsAPhone() throws Exception {
        try (Browser browser = Browser.open(Browser.PHONE)) {
            browser.go(program.address() + own).photograph("resident-open");
            browser.press("约时间");
            browser.photograph("resident-time");
            assertThat(browser.overflow()).isZero();
            sends("/inbox/tickets/" + lamp, "/resolve", "note=换了灯泡");
            browser.go(program.address() + own).photograph("resident-resolved");
            assertThat(browser.seriousViolations()).isEmpty();
        }
    }

    private String taps(String action, String... typed) throws Exception {
        return phone.fillIn(shown(phone, own), own + action, typed);
    }
}
