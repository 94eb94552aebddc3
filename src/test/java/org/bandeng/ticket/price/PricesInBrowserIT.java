package org.bandeng.ticket.price;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.Browser;
import org.bandeng.support.Tags;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.ChangeReason;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages with a price fit a desktop and a phone. */
@Tag(Tags.BROWSER)
class PricesInBrowserIT extends PricePageStories {

    @Test
    void aQuoteGoesFromTheDeskToBothPhones() {
        change(
                lamp,
                TicketCommand.of(TicketAction.NOTE, Actor.staff(wangFang.id()), "钥匙在门卫")
                        .inPrivate());
        change(
                lamp,
                TicketCommand.of(TicketAction.NOTE, Actor.staff(wangFang.id()), "昨天已经换好")
                        .because(ChangeReason.REPORTED_DONE)
                        .inPrivate());
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/login").logIn("admin");
            browser.go(program.address() + inbox);
            browser.click("#more-actions > summary");
            browser.click("#more-quote summary");
            browser.type("#more-quote [name=amount]", "四十五");
            browser.type("#more-quote textarea", "换灯头和灯泡");
            browser.click("#more-quote button");
            browser.awaitWords("#problem", "金额不对");
            assertThat(browser.find("#more-quote textarea").getDomProperty("value"))
                    .isEqualTo("换灯头和灯泡");
            browser.photograph("price-inbox-form");
            browser.fill("#more-quote [name=amount]", "45");
            browser.click("#more-quote button");
            browser.awaitWords("#quote", "45 元");

            browser.go(program.address() + inbox);
            browser.click("#more-quote-answer summary");
            browser.photograph("price-inbox");
            browser.resize(Browser.PHONE).click("[data-set-pane=panel]");
            fits(browser, "price-inbox-phone");

            fits(browser.go(program.address() + own), "price-resident-phone");
            fits(browser.resize(Browser.DESKTOP), "price-resident");
            browser.press("同意报价");
            browser.awaitWords("#quoted", "您同意了");

            browser.go(program.address() + job).click("#more-payment summary");
            browser.type("#more-payment [name=amount]", "45");
            browser.click("#more-payment button");
            browser.awaitWords("#paid", "45 元");
            fits(browser, "price-job");
            fits(browser.resize(Browser.PHONE), "price-job-phone");
            browser.click("#more-quote summary");
            browser.type("#more-quote textarea", "再换一个开关");
            fits(browser, "price-job-form-phone");
            fits(browser.go(program.address() + own), "price-resident-paid-phone");
        }
    }

    private static void fits(Browser browser, String picture) {
        browser.photograph(picture);
        assertThat(browser.overflow()).as(picture).isZero();
        assertThat(browser.seriousViolations()).as(picture).isEmpty();
    }
}
