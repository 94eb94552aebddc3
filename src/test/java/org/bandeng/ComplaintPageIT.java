package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.Browser;
import org.bandeng.support.Tags;
import org.bandeng.ticket.Ticket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The community's clerk works on a complaint about the company. */
@Tag(Tags.BROWSER)
class ComplaintPageIT extends CompanyStories {

    @Test
    void theClerkIsWarnedAndHandsItOver() {
        Ticket complaint = reports(livingAt("石油北苑3号楼2单元501"), "我要举报物业经理虚报绿化费用");
        try (Browser browser = Browser.open(Browser.DESKTOP)) {
            browser.go(program.address() + "/login").logIn("feng");
            browser.go(program.address() + path(complaint));
            browser.click("#bill-form button");
            assertThat(browser.text("#confirm-text")).contains("物业会看到居民的原话");

            browser.go(program.address() + path(complaint));
            browser.click("#more-hand-over summary");
            browser.type("#hand-over-note", "请公示今年的绿化支出");
            browser.photograph("complaint");
            browser.resize(Browser.PHONE);
            browser.click("[data-set-pane=panel]");
            browser.photograph("complaint-phone");
            assertThat(browser.overflow()).isZero();
            browser.click("#more-hand-over button");

            browser.awaitWords(".history", "已经请长庆物业处理");
        }
        hears(managerHan, "请公示今年的绿化支出");
    }
}
